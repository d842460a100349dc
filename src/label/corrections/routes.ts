import type { Route } from '#kit/http/route.ts';
import { form, hidden, signedIn, those } from '#kit/http/route-line.ts';
import { officePermissions } from '../core/office.permissions.ts';
import { lifePermissions } from '../core/permissions.ts';
import {
  findingCorrection,
  meetingCorrection,
  sessionCorrection,
  titleCorrection,
  waiverCorrection,
  whatIfCorrection,
} from './forms.page.ts';

const office = hidden(officePermissions, 'instruction.keep');
const jury = hidden(officePermissions, 'jury.keep');

export const correctionsRoutes: readonly Route[] = [
  ...form('/candidatures/:slug/intitule', signedIn(), titleCorrection),
  ...form(
    '/candidatures/:slug/suivi/reunions/:id',
    those(lifePermissions, 'follow-up.write'),
    meetingCorrection,
  ),
  ...form('/instruction/:slug/dispenses/:key', office, waiverCorrection),
  ...form('/instruction/:slug/audit/constats/:id', office, findingCorrection),
  ...form('/jury/:session/correction', jury, sessionCorrection),
  ...form('/jury/:session/hypotheses/:id', jury, whatIfCorrection),
];
