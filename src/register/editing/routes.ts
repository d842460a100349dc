import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { registerPermissions } from '../core/permissions.ts';
import { actorForm } from './actor.page.ts';
import { archivedList, archiveForm, restoration, showArchived } from './archive.page.tsx';

const edit = those(registerPermissions, 'actor.edit');

export const editingRoutes: readonly Route[] = [
  ...form('/acteurs/nouveau', edit, actorForm),
  ...form('/acteurs/:slug/modifier', edit, actorForm),
  ...form('/acteurs/:slug/archiver', edit, archiveForm),
  at('POST', '/acteurs/:slug/restaurer', edit, restoration.postOn(showArchived)),
  at('GET', '/territoire/archives', edit, showArchived),
  ...listRoutes('/territoire/archives', { readers: edit, load: archivedList }),
];
