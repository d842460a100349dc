import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import type { Screen } from '#kit/http/visit.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { tablePath } from '#register/team-table/table/change.rules.ts';
import { postFollowUp } from './home.page.tsx';
import { followUpsPath } from './rules.ts';
import { selectionForm } from './selection.page.ts';

const edit = those(registerPermissions, 'actor.edit');

/** `showHome` draws the workspace's home page, which `app/` puts together. */
export function followUpRoutes(showHome: Screen): Route[] {
  return [
    at('POST', followUpsPath, edit, postFollowUp(showHome)),
    ...form(`${tablePath}/selection/rappel`, edit, selectionForm),
  ];
}
