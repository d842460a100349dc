import type { ComponentChildren } from 'preact';
import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { actorForm } from './actor.page.ts';
import { archivedList, archiveForm, restoration, showArchived } from './archive.page.tsx';

const edit = those(registerPermissions, 'actor.edit');

/** `noticeOf` says what the last change did, and offers to undo it. */
export function editingRoutes(noticeOf: (visit: Visit) => Promise<ComponentChildren>): Route[] {
  const show: Screen = async (visit) => showArchived(visit, await noticeOf(visit));
  return [
    ...form('/acteurs/nouveau', edit, actorForm),
    ...form('/acteurs/:slug/modifier', edit, actorForm),
    ...form('/acteurs/:slug/archiver', edit, archiveForm),
    at('POST', '/acteurs/:slug/restaurer', edit, restoration.postOn(show)),
    at('GET', '/territoire/archives', edit, show),
    ...listRoutes('/territoire/archives', { readers: edit, load: archivedList }),
  ];
}
