import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { livingPermissions } from '../core/permissions.ts';
import { claimantForm, claimantsPath, showClaimants } from './claimants.page.tsx';
import { claimForm, postCorrection, showClaimSent, showCorrection } from './claims.page.tsx';
import { confirmationForm, confirmationUndo, showStale } from './review.page.tsx';

const answer = those(livingPermissions, 'correction.answer');
const confirm = those(livingPermissions, 'actor.confirm');

/** The addresses of the living register. */
export const registerLivingRoutes: readonly Route[] = [
  at('GET', '/acteurs/a-revoir', confirm, showStale),
  at('GET', claimantsPath, answer, showClaimants),
  ...form(`${claimantsPath}/:id`, answer, claimantForm),
  at('GET', '/acteurs/:slug/revendication', everybody(), claimForm.show),
  at('POST', '/acteurs/:slug/revendication', everybody(), claimForm.post, { mailsStrangers: true }),
  at('GET', '/acteurs/:slug/revendication/envoi', everybody(), showClaimSent),
  at('GET', '/acteurs/:slug/correction/:token', everybody(), showCorrection),
  at('POST', '/acteurs/:slug/correction/:token', everybody(), postCorrection),
  ...form('/acteurs/:slug/confirmation', confirm, confirmationForm),
  at(
    'POST',
    '/acteurs/:slug/confirmation/annulation',
    confirm,
    confirmationUndo.postOn(confirmationForm.show),
  ),
];
