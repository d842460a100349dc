import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { deliberationPermissions } from '../core/permissions.ts';
import { completionForm, numberForm, siretForm } from './forms.page.tsx';
import { numberingForm } from './numbering.page.tsx';

export const deliberationRoutes: readonly Route[] = [
  ...form(
    '/conseil/deliberations/:slug/numero',
    those(deliberationPermissions, 'deliberation.number'),
    numberForm,
  ),
  ...form(
    '/conseil/deliberations/:slug/complement',
    those(deliberationPermissions, 'deliberation.complete'),
    completionForm,
  ),
  ...form('/conseil/numerotation', those(deliberationPermissions, 'deliberation.number'), numberingForm),
  ...form('/conseil/siret', those(deliberationPermissions, 'assembly.identify'), siretForm),
];
