import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import type { OnlineRegister } from '#sirene/public.ts';
import { registerPermissions } from '../core/permissions.ts';
import { findingsPath } from './finding.rules.ts';
import { findingList, rowForm, selectionForm, showFindings, undoForm } from './list.page.tsx';
import { fileForm, settingsForm } from './settings.page.tsx';

const edit = those(registerPermissions, 'actor.edit');

export function discoveryRoutes(online: OnlineRegister | null): Route[] {
  const show = showFindings(online);
  return [
    at('GET', findingsPath, edit, show),
    at('POST', findingsPath, edit, rowForm.postOn(show)),
    at('POST', `${findingsPath}/annulation`, edit, undoForm.postOn(show)),
    ...listRoutes(findingsPath, { readers: edit, load: findingList }),
    ...form(`${findingsPath}/selection/decision`, edit, selectionForm),
    ...form(`${findingsPath}/reglages`, edit, settingsForm(online)),
    ...form(`${findingsPath}/import`, edit, fileForm),
  ];
}
