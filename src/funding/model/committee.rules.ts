import type { ActionContext } from '#kit/context/action-context.ts';
import { type Envelope, managerOn } from './envelope.rules.ts';
import { envelopePath } from './paths.rules.ts';
import { keepsBooks } from './rights.rules.ts';

export const committeePath = (envelope: Envelope) => `${envelopePath(envelope)}/comite`;
export const minutesPath = (envelope: Envelope, sittingId: string) =>
  `${committeePath(envelope)}/seances/${sittingId}`;

/** One version of the terms, not the application: new terms need a new vote. */
export const proposalSubject = (id: string) => `funding/proposal/${id}`;

export interface AgendaItem {
  readonly subject: string;
  readonly titleFr: string;
  readonly titleEn: string;
  readonly object: string;
  readonly note: string;
}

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
    fr: 'Le dernier vote n’est pas valable : une personne a siégé ou présidé alors qu’elle n’était pas nommée par l’opérateur, avait été révoquée ou gérait le fonds.',
    en: 'The last vote is not valid: one of the members or the chair was not appointed by the operator, had their appointment revoked or manages the fund.',
  },
  VOTE_INQUORATE: {
    fr: 'Le dernier vote n’est pas valable : trop peu de membres nommés par l’opérateur ont voté eux-mêmes. Les pouvoirs, les mains levées et les bulletins secrets ne comptent pas.',
    en: 'The last vote is not valid: too few of the members appointed by the operator cast their own vote. Proxies, shows of hands and secret ballots do not count.',
  },
  VOTE_SHORT: {
    fr: 'Le dernier vote n’est pas valable : la proposition n’a pas obtenu la majorité des membres nommés par l’opérateur. Un membre qui n’a pas voté lui-même est compté comme votant contre. Un président choisi par le secrétariat n’a pas de voix prépondérante.',
    en: 'The last vote is not valid: it did not win a majority of the members appointed by the operator. Members who did not cast their own vote are counted as voting against. A chair chosen by the secretariat has no casting vote.',
  },
  VOTE_INTERESTED: {
    fr: 'Le dernier vote n’est pas valable : un membre avait un rôle dans l’organisation du demandeur et ne s’est pas déporté.',
    en: 'The last vote is not valid: a member had a role in the applicant’s organisation and did not recuse themselves.',
  },
} as const;
