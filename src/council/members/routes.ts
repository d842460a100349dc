import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { memberPermissions } from '../core/permissions.ts';
import { bulkGroupForm } from './bulk-group.page.ts';
import { correctionForm } from './correction.page.ts';
import { postAssemblyForm, showAssemblyForm } from './create-assembly.page.tsx';
import { groupForm } from './group.page.tsx';
import { loadMembersList, showMembers } from './list.page.tsx';
import { precedenceForm } from './precedence.page.ts';
import { presidentForm } from './president.page.ts';
import { showSeat } from './seat.page.tsx';
import { departureForm, groupChangeForm, installationForm, replacementForm } from './seat-forms.page.tsx';
import { substituteEndForm, substituteForm } from './substitute.page.ts';

const create = those(memberPermissions, 'assembly.create');
const keep = those(memberPermissions, 'members.keep');

export const memberRoutes: readonly Route[] = [
  ...form('/conseil/president', those(memberPermissions, 'members.keep'), presidentForm),
  ...form('/conseil/vice-presidents', keep, precedenceForm),
  at('GET', '/conseil/assemblee', create, showAssemblyForm),
  at('POST', '/conseil/assemblee', create, postAssemblyForm),
  ...form('/conseil/groupes/nouveau', keep, groupForm),
  // Not « steady »: who sits changes with the day, without any act.
  at('GET', '/conseil/membres', everybody(), showMembers),
  ...listRoutes('/conseil/membres', { readers: everybody(), writers: keep, load: loadMembersList }),
  ...form('/conseil/membres/selection/groupe', keep, bulkGroupForm),
  at('GET', '/conseil/membres/:number', everybody(), showSeat),
  ...form('/conseil/membres/:number/installation', keep, installationForm),
  ...form('/conseil/membres/:number/correction', keep, correctionForm),
  ...form('/conseil/membres/:number/depart', keep, departureForm),
  ...form('/conseil/membres/:number/remplacement', keep, replacementForm),
  ...form('/conseil/membres/:number/suppleant', keep, substituteForm),
  ...form('/conseil/membres/:number/suppleant/fin', keep, substituteEndForm),
  ...form('/conseil/membres/:number/groupe', keep, groupChangeForm),
];
