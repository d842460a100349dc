import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { registerPermissions } from '../core/permissions.ts';
import { showSavedView, showSavedViews, viewForm, viewWithdrawal } from './page.tsx';

const steady = { steady: true } as const;

export const savedViewsRoutes: readonly Route[] = [
  at('GET', '/vues', everybody(), showSavedViews, steady),
  ...form('/vues/nouvelle', those(registerPermissions, 'view.save'), viewForm),
  at('GET', '/vues/:slug', everybody(), showSavedView, steady),
  at(
    'POST',
    '/vues/:slug/retrait',
    those(registerPermissions, 'view.save'),
    viewWithdrawal.postOn(showSavedView),
  ),
];
