import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { postAssignment, showAssignment } from './assignment.page.tsx';
import { directForm } from './direct.page.ts';
import { pairChoice, pairChoiceEnd, withdrawal } from './forms.page.ts';

const juryKeep = those(officePermissions, 'jury.keep');

export const assignmentRoutes: readonly Route[] = [
  at('GET', '/jury/:session/affectation', juryKeep, showAssignment),
  at('POST', '/jury/:session/affectation', juryKeep, postAssignment),
  at('POST', '/jury/:session/affectation/directe', juryKeep, directForm.postOn(showAssignment)),
  at('POST', '/jury/:session/affectation/couples', juryKeep, pairChoice.postOn(showAssignment)),
  at('POST', '/jury/:session/affectation/couples/:id/fin', juryKeep, pairChoiceEnd.postOn(showAssignment)),
  at('POST', '/jury/:session/affectation/retrait', juryKeep, withdrawal.postOn(showAssignment)),
];
