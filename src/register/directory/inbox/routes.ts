import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import type { OnlineRegister } from '#sirene/public.ts';
import { inboxPath } from './decision.rules.ts';
import { postToInbox, showInbox } from './inbox.page.tsx';
import { inboxList, selectionPath } from './lists.page.tsx';
import { selectionForm } from './selection.page.tsx';

const edit = those(registerPermissions, 'actor.edit');

export function inboxRoutes(online: OnlineRegister | null): Route[] {
  const show = showInbox(online);
  return [
    at('GET', inboxPath, edit, show),
    at('POST', inboxPath, edit, postToInbox(show)),
    ...listRoutes<unknown>(inboxPath, { readers: edit, load: inboxList }),
    ...form(selectionPath, edit, selectionForm),
  ];
}
