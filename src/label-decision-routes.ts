import type { Gate, Route } from '#kit/http/route.ts';
import { officePermissions } from './label/office-permissions.ts';
import { postChain, showChain } from './label/screens/approval-chain.tsx';
import { downloadDecision } from './label/screens/download-decision.ts';
import {
  postAppealAnswer,
  postDecisionAnswer,
  postIntention,
  postSuspension,
  postWithdrawalDrop,
} from './label/screens/post-decision-acts.ts';
import { guarded } from './label/screens/route-guards.ts';
import { showDecision } from './label/screens/show-decision.tsx';
import { showDecisions } from './label/screens/show-decisions.tsx';
import { postAppeal, postReply, showTeamDecision } from './label/screens/show-team-decision.tsx';
import { postDecisionForm, showDecisionForm } from './label/screens/write-decision.tsx';
import { at, hidden, signedIn } from './route-line.ts';

/** The decision on a candidature: prepared, approved, taken, notified, contested. */
export const decisionRoutes: readonly Route[] = guarded([
  at('GET', '/decisions', office(), showDecisions),
  at('GET', '/decisions/circuit', office(), showChain),
  at('POST', '/decisions/circuit', office(), postChain),
  at('GET', '/decisions/:slug', office(), showDecision),
  at('GET', '/decisions/:slug/projet', office(), showDecisionForm),
  at('POST', '/decisions/:slug/projet', office(), postDecisionForm),
  at('POST', '/decisions/:slug/reponse', office(), postDecisionAnswer),
  at('POST', '/decisions/:slug/intention', office(), postIntention),
  at('POST', '/decisions/:slug/recours/:id', office(), postAppealAnswer),
  at('POST', '/decisions/:slug/suspension', office(), postSuspension),
  at('POST', '/decisions/:slug/abandon', office(), postWithdrawalDrop),
  // Signed in only: whether it is theirs is the screen's business, and « introuvable » says nothing to others.
  at('GET', '/candidatures/:slug/decision', signedIn(), showTeamDecision),
  at('POST', '/candidatures/:slug/decision/reponse', signedIn(), postReply),
  at('POST', '/candidatures/:slug/decision/recours', signedIn(), postAppeal),
  at('GET', '/candidatures/:slug/decisions/:number/acte.pdf', signedIn(), downloadDecision),
]);

/** Those who examine and decide. A draft decision does not exist for anybody else. */
function office(): Gate {
  return hidden(officePermissions, 'instruction.read');
}
