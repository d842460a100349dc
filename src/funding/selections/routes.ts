import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { selectionPath } from '../model/selection.rules.ts';
import { selectionScreens } from './page.tsx';

export const selectionRoutes: readonly Route[] = form(
  selectionPath,
  those(fundingPermissions, 'orders.answer'),
  selectionScreens,
);
