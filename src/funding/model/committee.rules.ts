import type { ActionContext } from '#kit/context/action-context.ts';
import { type Envelope, managerOn } from './envelope.rules.ts';
import { envelopePath } from './paths.rules.ts';
import { keepsBooks } from './rights.rules.ts';

export const committeePath = (envelope: Envelope) => `${envelopePath(envelope)}/comite`;
export const minutesPath = (envelope: Envelope, sittingId: string) =>
  `${committeePath(envelope)}/seances/${sittingId}`;

/** One version of the terms, not the application: new terms need a new vote. */
export const proposalSubject = (id: string) => `funding/proposal/${id}`;

export const quorums = ['more_than_half', 'half', 'third'] as const;

/** The manager keeps the secretariat, which can seat people: whoever the operator did not name is cited as such. */
export const unnamedCapacity = 'Membre que l’opérateur n’a pas nommé, ou a révoqué';

/** Nobody chooses the judges of their own deals, whatever the mandate they act under. */
export function mayConstitute(hand: ActionContext, envelope: Envelope): boolean {
  const manager = managerOn(envelope, hand.today)?.organisationId;
  return (
    keepsBooks(hand) &&
    !hand.viewer.mandates.some((one) => one.role === 'fund_manager' && one.organisationId === manager)
  );
}

export const voidVotes = {
  VOTE_INTRUDED: {
    fr: 'Le dernier vote n’approuve rien : une personne que l’opérateur n’avait pas nommée ou avait révoquée, ou qui gère l’enveloppe, a siégé ou détenait la présidence.',
    en: 'The last vote approves nothing: somebody the operator had not named or had revoked, or who manages the envelope, sat or held the chair.',
  },
  VOTE_INQUORATE: {
    fr: 'Le dernier vote n’approuve rien : trop peu de membres nommés par l’opérateur ont voté eux-mêmes. Les pouvoirs, les mains levées et les bulletins secrets ne comptent pas.',
    en: 'The last vote approves nothing: too few of the members named by the operator voted themselves. Proxies, shows of hands and secret ballots do not count.',
  },
  VOTE_SHORT: {
    fr: 'Le dernier vote n’approuve rien : il n’a pas la majorité parmi les membres nommés par l’opérateur. Qui n’a pas voté lui-même compte contre, et une présidence choisie par le secrétariat ne départage pas.',
    en: 'The last vote approves nothing: it has no majority among the members named by the operator. Whoever did not vote themselves counts against, and a chair chosen by the secretariat breaks no tie.',
  },
  VOTE_INTERESTED: {
    fr: 'Le dernier vote n’approuve rien : un membre avait un mandat chez le demandeur et n’a pas été tenu à l’écart.',
    en: 'The last vote approves nothing: a member held a mandate with the applicant and was not kept out.',
  },
} as const;
