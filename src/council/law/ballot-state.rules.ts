import type { StateTable } from '../core/state-table.rules.ts';

export type BallotState = 'open' | 'closed' | 'proclaimed' | 'annulled';
export type BallotEvent = 'close' | 'proclaim' | 'annul';

const desk = ['council_president', 'council_secretariat'] as const;

/**
 * The life of a ballot, from the moment it is called: the chair closes it, then proclaims it or annuls it before
 * proclamation (L2121-16 CGCT). Nothing reopens a closed ballot: another one is called.
 */
export const ballotStates: StateTable<BallotState, BallotEvent, never> = {
  initial: 'open',
  states: {
    open: { fr: 'ouvert', en: 'open' },
    closed: { fr: 'clos', en: 'closed' },
    proclaimed: { fr: 'proclamé', en: 'announced' },
    annulled: { fr: 'annulé', en: 'cancelled' },
  },
  events: {
    close: { fr: 'clore le scrutin', en: 'close the ballot' },
    proclaim: { fr: 'proclamer le résultat', en: 'announce the result' },
    annul: { fr: 'annuler le scrutin', en: 'cancel the ballot' },
  },
  transitions: [
    { from: ['open'], event: 'close', to: 'closed', who: desk, guards: [] },
    { from: ['closed'], event: 'proclaim', to: 'proclaimed', who: desk, guards: [] },
    { from: ['open', 'closed'], event: 'annul', to: 'annulled', who: desk, guards: [] },
  ],
};
