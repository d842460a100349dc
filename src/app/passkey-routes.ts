import { juryKind } from '#funding/model/paths.rules.ts';
import { assert } from '#kit/base/result.ts';
import type { Form } from '#kit/http/form.ts';
import type { Route } from '#kit/http/route.ts';
import { type Protection, requirePasskey } from '#people/passkeys/confirmation.page.tsx';

/** A selection's preview decides nothing. */
const isConfirmation = (form: Form): boolean => form.text('confirm') !== '';

/** The POST routes that approve a payment or sign a decision. Whoever has an approved passkey must use it for them. */
export const passkeyProtected: Readonly<Record<string, Protection>> = {
  '/financements/paiements/ordres/:id/approbation': { action: 'approvePayment' },
  '/financements/paiements/selection': {
    action: 'approvePayment',
    actionOf: (form) => (form.text('act') === 'cloture' ? 'decommit' : null),
    when: (form) => !['convention', 'rapport', 'ordre', 'confirmation'].includes(form.text('act')),
  },
  '/financements/paiements/envois/:id': { action: 'sendPayments' },
  '/financements/paiements/fichiers/:id/remplacement': { action: 'sendPayments' },
  '/financements/dossiers/:id/attribution': { action: 'award' },
  '/financements/dossiers/:id/refus': { action: 'refuseApplication' },
  '/financements/dossiers/selection/attribution': { action: 'award', when: isConfirmation },
  '/financements/dossiers/selection/refus': { action: 'refuseApplication', when: isConfirmation },
  '/jurys/:kind/:call/decision': {
    action: 'award',
    when: (form, { kind }) => kind === juryKind && form.text('lineConfirm') !== '',
  },
  '/financements/dossiers/:id/desistement': { action: 'decommit' },
  '/financements/dossiers/:id/degagement': { action: 'decommit' },
  '/decisions/:slug/projet': { action: 'signDecision', when: (form) => form.text('act') === 'hand-on' },
  '/decisions/:slug/reponse': { action: 'signDecision', when: (form) => form.text('answer') === 'approved' },
  '/instruction/selection/etapes/:list/:step': {
    action: 'signDecision',
    when: (_form, { step }) => step === 'decision' || step === 'signature',
  },
  '/decisions/:slug/recours/:id': { action: 'answerAppeal' },
  '/decisions/:slug/suspension': { action: 'suspendLabel' },
  '/decisions/:slug/abandon': { action: 'dropWithdrawal' },
  '/instruction/:slug/label': {
    action: 'decideRenewal',
    when: (form) => form.text('act') !== 'put_back_in_play',
  },
};

export function withPasskeys(routes: readonly Route[]): Route[] {
  for (const path of Object.keys(passkeyProtected))
    assert(
      routes.some((route) => route.method === 'POST' && route.path === path),
      `${path} needs a passkey but is no route`,
    );
  return routes.map((route) => {
    const protection = passkeyProtected[route.path];
    return protection ? requirePasskey(route, protection) : route;
  });
}
