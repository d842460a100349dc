import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, signedIn, those } from '#kit/http/route-line.ts';
import { lifePermissions } from '../../core/permissions.ts';
import { downloadProof, followCommitmentScreens } from './commitment.page.tsx';
import { publication, showEngagementDocument } from './engagement-document.page.tsx';
import { newMeeting, redirectToFollowUp, showFollowUp } from './list.page.tsx';
import { votesForm } from './mission/votes.page.ts';

const followUpWrite = those(lifePermissions, 'follow-up.write');

export const followUpRoutes: readonly Route[] = [
  at('GET', '/candidatures/:slug/engagements', everybody(), showEngagementDocument, {
    steady: true,
  } as const),
  at('POST', '/candidatures/:slug/engagements', signedIn(), publication.postOn(showEngagementDocument)),
  at('GET', '/candidatures/:slug/suivi', everybody(), showFollowUp, { steady: true } as const),
  at('POST', '/candidatures/:slug/suivi', followUpWrite, newMeeting.postOn(showFollowUp)),
  at('GET', '/candidatures/:slug/suivi/preuves/:id', everybody(), downloadProof),
  at('GET', '/sujets/label/candidature/:id/suivi', everybody(), redirectToFollowUp, {
    steady: true,
  } as const),
  ...form('/candidatures/:slug/suivi/votes', followUpWrite, votesForm),
  ...form('/candidatures/:slug/suivi/:id', followUpWrite, followCommitmentScreens),
];
