import { byField } from '#kit/forms/declare-form.tsx';
import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { menuPaths } from '../core/menu.rules.ts';
import { sitePermissions } from '../core/permissions.ts';
import { editForm, linkForm, loadMenu, moveForm } from './forms.page.ts';
import { drawMenu, showHomePreview } from './page.tsx';

const editors = those(sitePermissions, 'page.edit');

const post = byField('act', {
  move: moveForm.postOn(drawMenu),
  edit: editForm.postOn(drawMenu),
  add: linkForm.postOn(drawMenu),
});

export const menuRoutes: readonly Route[] = [
  ...[menuPaths.header, menuPaths.footer].flatMap((path) => [
    at('GET', path, editors, async (visit) => drawMenu(visit, await loadMenu(visit))),
    at('POST', path, editors, post),
  ]),
  at('GET', menuPaths.preview, editors, showHomePreview, { preview: true }),
];
