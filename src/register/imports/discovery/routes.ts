import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import type { OnlineRegister } from '#sirene/public.ts';
import { findingsPath } from './finding.rules.ts';
import { findingList } from './list.page.tsx';
import { fileForm, settingsForm } from './settings.page.tsx';

const edit = those(registerPermissions, 'actor.edit');

export function discoveryRoutes(online: OnlineRegister | null): Route[] {
  return [
    ...listRoutes(findingsPath, { readers: edit, load: findingList }),
    ...form(`${findingsPath}/reglages`, edit, settingsForm(online)),
    ...form(`${findingsPath}/import`, edit, fileForm, { job: true }),
  ];
}
