import { byField } from '#kit/forms/declare-form.tsx';
import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { dossierPlace } from './dossier.page.tsx';
import { expertProfile, ownProfile, showExperts } from './experts.page.tsx';
import {
  dossierRemoval,
  expertRemoval,
  invitation,
  pastedInvitations,
  type SessionOverview,
  sessionScreen,
} from './session.page.tsx';
import { sessionEntry, showSessions } from './sessions.page.tsx';

const juryKeep = those(officePermissions, 'jury.keep');
const reviewWrite = those(officePermissions, 'review.write');

export function juryRoutes(overview: SessionOverview): readonly Route[] {
  const showSession = sessionScreen(overview);
  return [
    at('GET', '/jury', juryKeep, showSessions),
    at('POST', '/jury', juryKeep, sessionEntry.postOn(showSessions)),
    at('GET', '/jury/experts', juryKeep, showExperts),
    ...form('/jury/experts/:id', juryKeep, expertProfile),
    at('GET', '/jury/:session', juryKeep, showSession),
    ...form('/jury/:session/dossiers/:slug', juryKeep, dossierPlace),
    at('POST', '/jury/:session/dossiers/:slug/retrait', juryKeep, dossierRemoval.postOn(showSession)),
    at(
      'POST',
      '/jury/:session/experts',
      juryKeep,
      byField('act', { paste: pastedInvitations.postOn(showSession), '': invitation.postOn(showSession) }),
    ),
    at('POST', '/jury/:session/experts/:id/retrait', juryKeep, expertRemoval.postOn(showSession)),
    ...form('/expertise/profil', reviewWrite, ownProfile),
  ];
}
