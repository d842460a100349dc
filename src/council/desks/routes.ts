import { byField } from '#kit/forms/declare-form.tsx';
import type { Method, Route } from '#kit/http/route.ts';
import { at, everybody, those } from '#kit/http/route-line.ts';
import type { Screen } from '#kit/http/visit.ts';
import { councilPermissions, debatePermissions } from '../core/permissions.ts';
import type { PublicNames } from '../papers/slides.page.tsx';
import { forChair } from '../sittings/request.page.ts';
import type { Recount } from './conduct.page.ts';
import {
  postClosedSessionEnd,
  postFloorRequest,
  postFloorWithdrawal,
  postIntervention,
  postItemNoting,
  postItemOpening,
  postItemPostponement,
  postItemReopening,
  postItemWithdrawal,
  postLackOfQuorum,
  postPresenceCode,
  postPresences,
  postProclamation,
  postSimulation,
  postSittingClosing,
  postSittingOpening,
  postSittingResumption,
  postSittingSuspension,
  postSpeakerOrder,
  postSpeakerRemoval,
  postSpeechEnd,
  postSpeechPause,
  postSpeechResumption,
  postSpeechStart,
  postVote,
  postVoteAnnulment,
  postVoteClosing,
} from './conduct.page.ts';
import {
  postAmendment,
  postClosedSession,
  postGroupTimes,
  showAmendments,
  showClosedSession,
  showGroupTimes,
} from './debate-forms.page.tsx';
import { showChairDesk, showSecretariat } from './desks.page.tsx';
import { paperForm, voteForm } from './enter-vote.page.tsx';
import { showHall } from './hall.page.tsx';
import {
  postBallot,
  postOwnInterest,
  postOwnPresence,
  postOwnProxy,
  postOwnRequest,
  postOwnRevocation,
  showOwnSeat,
} from './member.page.tsx';
import {
  postBirth,
  postCandidacy,
  postCandidacyReturn,
  postCandidacyWithdrawal,
  postEffect,
  postNomination,
  postRound,
  postRoundSimulation,
  postSecrecy,
  showNominations,
} from './nominations.page.tsx';
import { showSlide } from './slides.page.tsx';
import {
  postCount,
  postInterest,
  postItemChair,
  postItemKind,
  postProxy,
  postProxyEnd,
  postRapporteur,
  postRequests,
  showVoices,
} from './voices.page.tsx';

/** Pages on which clocks run. */
const live = { steady: 'for a moment' } as const;
const seat = those(councilPermissions, 'seat.take');
const clerk = those(councilPermissions, 'presence.note');
const code = those(debatePermissions, 'presence_code.draw');
const floor = those(debatePermissions, 'floor.ask');
const base = '/conseil/seances/:slug';

const postWholeVote = byField('mode', {
  secret: paperForm.postOn(showSecretariat),
  '': voteForm.postOn(showSecretariat),
});

function chaired(method: Method, path: string, screen: Screen): Route {
  return at(method, base + path, those(councilPermissions, 'sitting.chair'), forChair(screen));
}

export const deskRoutes = (recount: Recount, publicNames: PublicNames): readonly Route[] => [
  at('GET', `${base}/ecran`, everybody(), showHall, live),
  at('GET', `${base}/points/:rank/diapositives/:number`, everybody(), showSlide(publicNames), live),
  at('GET', `${base}/bureau`, those(councilPermissions, 'chair_desk.open'), forChair(showChairDesk)),
  at('GET', `${base}/secretariat`, those(councilPermissions, 'presence.note'), showSecretariat),
  at('POST', `${base}/presences`, those(councilPermissions, 'presence.note'), postPresences),
  at('GET', `${base}/ma-place`, seat, showOwnSeat),
  at('POST', `${base}/ma-place/presence`, seat, postOwnPresence),
  at('POST', `${base}/ma-place/bulletin`, those(councilPermissions, 'ballot.cast'), postBallot),
  at('POST', `${base}/ma-place/pouvoir`, seat, postOwnProxy),
  at('POST', `${base}/ma-place/revocation`, seat, postOwnRevocation),
  at('POST', `${base}/ma-place/interet`, seat, postOwnInterest),
  at('POST', `${base}/ma-place/demande`, seat, postOwnRequest),
  at('GET', `${base}/pouvoirs`, clerk, showVoices),
  at('POST', `${base}/pouvoirs`, clerk, postProxy),
  at('POST', `${base}/pouvoirs/:id/revocation`, clerk, postProxyEnd),
  at('POST', `${base}/interets`, clerk, postInterest),
  at('POST', `${base}/rapporteurs`, clerk, postRapporteur),
  at('POST', `${base}/demandes`, clerk, postRequests),
  at('POST', `${base}/presidence`, clerk, postItemChair),
  at('POST', `${base}/natures`, clerk, postItemKind),
  at('POST', `${base}/points/:rank/vote`, clerk, postWholeVote),
  chaired('POST', '/points/:rank/compte', postCount),
  chaired('POST', '/ouverture', postSittingOpening),
  chaired('POST', '/suspension', postSittingSuspension),
  chaired('POST', '/reprise', postSittingResumption),
  chaired('POST', '/levee', postSittingClosing),
  chaired('POST', '/defaut-de-quorum', postLackOfQuorum),
  chaired('POST', '/points/:rank/ouverture', postItemOpening),
  chaired('POST', '/points/:rank/reouverture', postItemReopening),
  chaired('POST', '/points/:rank/scrutin', postVote),
  chaired('POST', '/points/:rank/cloture', postVoteClosing),
  chaired('POST', '/points/:rank/annulation', postVoteAnnulment),
  chaired('POST', '/points/:rank/proclamation', postProclamation(recount)),
  chaired('POST', '/points/:rank/prise-acte', postItemNoting),
  chaired('POST', '/points/:rank/retrait', postItemWithdrawal),
  chaired('POST', '/points/:rank/report', postItemPostponement),
  chaired('POST', '/points/:rank/simulation', postSimulation),
  chaired('POST', '/points/:rank/interventions', postIntervention),
  chaired('POST', '/interventions/:id/depart', postSpeechStart),
  chaired('POST', '/interventions/:id/pause', postSpeechPause),
  chaired('POST', '/interventions/:id/reprise', postSpeechResumption),
  chaired('POST', '/interventions/:id/fin', postSpeechEnd),
  at('POST', `${base}/code`, code, postPresenceCode),
  at('POST', `${base}/ma-place/parole`, floor, postFloorRequest),
  at('POST', `${base}/ma-place/parole/:id/retrait`, floor, postFloorWithdrawal),
  chaired('POST', '/interventions/:id/ordre', postSpeakerOrder),
  chaired('POST', '/interventions/:id/retrait', postSpeakerRemoval),
  chaired('GET', '/points/:rank/temps', showGroupTimes),
  chaired('POST', '/points/:rank/temps', postGroupTimes),
  chaired('GET', '/points/:rank/amendements', showAmendments),
  chaired('POST', '/points/:rank/amendements', postAmendment),
  chaired('GET', '/huis-clos', showClosedSession),
  chaired('POST', '/huis-clos', postClosedSession),
  chaired('POST', '/huis-clos/fin', postClosedSessionEnd),
  at('GET', `${base}/nominations`, clerk, showNominations),
  at('POST', `${base}/nominations`, clerk, postNomination),
  at('POST', `${base}/candidatures`, clerk, postCandidacy),
  at('POST', `${base}/candidatures/:id/retrait`, clerk, postCandidacyWithdrawal),
  at('POST', `${base}/candidatures/:id/retour`, clerk, postCandidacyReturn),
  at('POST', `${base}/candidatures/:id/naissance`, clerk, postBirth),
  chaired('POST', '/points/:rank/secret', postSecrecy),
  chaired('POST', '/points/:rank/effet', postEffect),
  chaired('POST', '/points/:rank/tour', postRound),
  chaired('POST', '/points/:rank/simulation-tour', postRoundSimulation),
];
