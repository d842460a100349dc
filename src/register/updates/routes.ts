import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { livingPermissions } from '../core/permissions.ts';
import { claimantForm, claimantsPath, showClaimants } from './claimants.page.tsx';
import { postClaim, postCorrection, showClaim, showClaimSent, showCorrection } from './claims.page.tsx';
import {
  postAnswers,
  postCorrectionUndo,
  showCorrectionAsked,
  showCorrections,
} from './corrections.page.tsx';
import { postDecisionUndo, postProposals, postReading, showProposals } from './proposals.page.tsx';
import { postConfirmation, postConfirmationUndo, showConfirmation, showStale } from './review.page.tsx';

const decide = those(livingPermissions, 'reference.decide');
const answer = those(livingPermissions, 'correction.answer');
const confirm = those(livingPermissions, 'actor.confirm');

/** The addresses of the living register. */
export const registerLivingRoutes: readonly Route[] = [
  at('GET', '/acteurs/propositions', decide, showProposals),
  at('POST', '/acteurs/propositions', decide, postProposals),
  at('POST', '/acteurs/propositions/releve', decide, postReading),
  at('POST', '/acteurs/propositions/:id/annulation', decide, postDecisionUndo),
  at('GET', '/acteurs/a-revoir', confirm, showStale),
  at('GET', '/acteurs/corrections', answer, showCorrections),
  at('GET', '/acteurs/corrections/:id', answer, showCorrectionAsked),
  at('POST', '/acteurs/corrections/:id', answer, postAnswers),
  at('POST', '/acteurs/corrections/:id/annulation', answer, postCorrectionUndo),
  at('GET', claimantsPath, answer, showClaimants),
  ...form(`${claimantsPath}/:id`, answer, claimantForm),
  at('GET', '/acteurs/:slug/revendication', everybody(), showClaim),
  at('POST', '/acteurs/:slug/revendication', everybody(), postClaim, { mailsStrangers: true }),
  at('GET', '/acteurs/:slug/revendication/envoi', everybody(), showClaimSent),
  at('GET', '/acteurs/:slug/correction/:token', everybody(), showCorrection),
  at('POST', '/acteurs/:slug/correction/:token', everybody(), postCorrection),
  at('GET', '/acteurs/:slug/confirmation', confirm, showConfirmation),
  at('POST', '/acteurs/:slug/confirmation', confirm, postConfirmation),
  at('POST', '/acteurs/:slug/confirmation/annulation', confirm, postConfirmationUndo),
];
