import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { countForm } from './count.page.ts';
import { differenceForm } from './difference.page.ts';
import { markForm, registerList, showRegister, unmarkForm } from './register.page.tsx';

const readers = those(fundingPermissions, 'payments.list');
const writers = those(fundingPermissions, 'orders.answer');

export const deMinimisRoutes: readonly Route[] = [
  at('GET', '/financements/de-minimis', readers, showRegister),
  ...listRoutes('/financements/de-minimis', { readers, load: registerList }),
  ...form('/financements/de-minimis/selection/declaration', writers, markForm),
  ...form('/financements/de-minimis/selection/retrait', writers, unmarkForm),
  ...form(
    '/financements/dossiers/:id/de-minimis',
    those(fundingPermissions, 'envelope.manage'),
    differenceForm,
  ),
  ...form(
    '/financements/dossiers/:id/de-minimis/calcul',
    those(fundingPermissions, 'envelope.manage'),
    countForm,
  ),
];
