import type { Route } from '#kit/http/route.ts';
import { lifePermissions } from './label/life-permissions.ts';
import { officePermissions } from './label/office-permissions.ts';
import { postLabelAct, postNonRenewalNotice, showLabelActs } from './label/screens/act-on-label.tsx';
import { postNoticeAnswer, showNotices } from './label/screens/answer-notice.tsx';
import { postRenewal, showRenewal } from './label/screens/ask-renewal.tsx';
import { showNetworkComparison } from './label/screens/compare-network.tsx';
import {
  downloadProof,
  postFollowCommitment,
  showFollowCommitment,
} from './label/screens/follow-commitment.tsx';
import { pastCandidatureForm, pastCommitmentForm, pastStepForm } from './label/screens/record-past.ts';
import { guarded } from './label/screens/route-guards.ts';
import { postAudit, postFinding, postReport, showAudit } from './label/screens/show-audit.tsx';
import { showDeadlines } from './label/screens/show-deadlines.tsx';
import { postEngagementDocument, showEngagementDocument } from './label/screens/show-engagement-document.tsx';
import { postMeeting, showFollowUp } from './label/screens/show-follow-up.tsx';
import { showNetwork } from './label/screens/show-network.tsx';
import { at, everybody, form, signedIn, those } from './route-line.ts';

const steady = { steady: true } as const;
const follow = those(lifePermissions, 'follow-up.write');
const read = those(officePermissions, 'instruction.read');
const keep = those(officePermissions, 'instruction.keep');
const act = those(lifePermissions, 'label.act');

/** The life of a label after the decision. */
export const labelLifeRoutes: readonly Route[] = guarded([
  at('GET', '/candidatures/:slug/engagements', everybody(), showEngagementDocument, steady),
  at('POST', '/candidatures/:slug/engagements', signedIn(), postEngagementDocument),
  at('GET', '/candidatures/:slug/suivi', everybody(), showFollowUp, steady),
  at('POST', '/candidatures/:slug/suivi', follow, postMeeting),
  at('GET', '/candidatures/:slug/suivi/preuves/:id', everybody(), downloadProof),
  at('GET', '/candidatures/:slug/suivi/:id', follow, showFollowCommitment),
  at('POST', '/candidatures/:slug/suivi/:id', follow, postFollowCommitment, { upload: true }),
  at('GET', '/candidatures/:slug/dossier/observations', signedIn(), showNotices),
  at('POST', '/candidatures/:slug/dossier/observations', signedIn(), postNoticeAnswer),
  at('GET', '/candidatures/:slug/renouvellement', signedIn(), showRenewal),
  at('POST', '/candidatures/:slug/renouvellement', signedIn(), postRenewal),
  at('GET', '/instruction/:slug/audit', read, showAudit),
  at('POST', '/instruction/:slug/audit', keep, postAudit),
  at('POST', '/instruction/:slug/audit/constats', keep, postFinding),
  at('POST', '/instruction/:slug/audit/rapport', keep, postReport),
  at('GET', '/instruction/:slug/label', act, showLabelActs),
  at('POST', '/instruction/:slug/label', act, postLabelAct),
  at(
    'POST',
    '/instruction/:slug/label/annonce',
    those(officePermissions, 'decision.take'),
    postNonRenewalNotice,
  ),
  ...form('/labels/anterieurs', keep, pastCandidatureForm),
  ...form('/labels/anterieurs/:slug', keep, pastStepForm),
  ...form('/labels/anterieurs/:slug/engagement', keep, pastCommitmentForm),
  at('GET', '/labels/echeances', read, showDeadlines),
  at('GET', '/labels/reseau', everybody(), showNetwork, steady),
  at('GET', '/labels/reseau/comparaison', everybody(), showNetworkComparison, steady),
]);
