import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { mayReadList } from '#kit/lists/routes.ts';
import { viewFormPath } from '#kit/lists/saved-views.tsx';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { askedView, listViewForm } from './list-views.page.ts';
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

/** The one form that saves a view of any list among these routes. */
export function listViewRoutes(routes: readonly Route[]): Route[] {
  const screens = listViewForm((visit) =>
    askedView(visit, (path) => mayReadList(routes, visit.viewer, path)),
  );
  return form(viewFormPath, those(registerPermissions, 'list_view.save'), screens);
}
