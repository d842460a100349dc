import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { deliberationPermissions } from '../core/permissions.ts';
import { positionsForm } from './form.page.ts';

export const positionRoutes: readonly Route[] = form(
  '/conseil/deliberations/:slug/positions',
  those(deliberationPermissions, 'deliberation.complete'),
  positionsForm,
);
