// Where a funding line stands, from its evidence.
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { isSameOrganisation } from '#register/public.ts';
import { type FundingLine, type FundingState, fundingStates, isSecured } from '../../model/plan.rules.ts';
import type { Consent } from '../letters/supporters/rules.ts';
import type { FundingDraft } from './draft.rules.ts';

type Standing = Pick<FundingLine, 'state' | 'isStatedByTeam' | 'stateDay'>;

export type LineState = Standing & Pick<FundingLine, 'isNamedInPublic'>;

const onlyPlanned: Standing = { state: 'planned', isStatedByTeam: false, stateDay: null };

/** A request that is out, a note that waits for its vote, a letter in force, an adopted resolution or a payment. */
export interface Evidence {
  readonly state: Exclude<FundingState, 'planned'>;
  readonly day: PartialDate | null;
  /** Of a letter: whether its organisation may be named. */
  readonly consent?: Consent;
  /** What it says of the line, and the names under which it knows the funder. Absent where another rule has compared them. */
  readonly terms?: {
    readonly kind: string;
    readonly cents: number | null;
    readonly funders: readonly string[];
  };
}

type Line = Pick<FundingDraft, 'funder' | 'kind' | 'amount' | 'statedState' | 'statedDay' | 'mayBeNamed'>;

/** `rejected`: its council voted against. `broken`: the follow-up found it not kept, or void. */
export type Setback = 'rejected' | 'broken' | null;

function isFrom(funder: string, { terms }: Evidence): boolean {
  return terms?.funders.some((name) => name === funder || isSameOrganisation(name, funder)) ?? false;
}

function isAbout({ funder, kind, amount }: Line, evidence: Evidence): boolean {
  const { terms } = evidence;
  if (!terms) return true;
  return isFrom(funder, evidence) && terms.kind === kind && terms.cents === amount.totalCents;
}

/**
 * The most certain state wins, and evidence wins over the same state as the team stated it. Evidence of another amount counts for
 * nothing. Once the funder's council has rejected the line, the team's word no longer makes it promised, voted or to be voted.
 */
function standingOf(line: Line, evidence: readonly Evidence[], setback: Setback): Standing {
  if (setback === 'broken') return onlyPlanned;
  const isContradicted = setback === 'rejected' && ['toVote', 'promised', 'voted'].includes(line.statedState);
  const held = evidence.filter((one) => isAbout(line, one));
  for (const state of fundingStates.toReversed()) {
    const proof = held.findLast((one) => one.state === state);
    if (proof) return { state, isStatedByTeam: false, stateDay: proof.day };
    if (state === line.statedState && state !== 'planned' && !isContradicted)
      return { state, isStatedByTeam: true, stateDay: line.statedDay };
  }
  return onlyPlanned;
}

/**
 * A resolution is public. Otherwise a signatory's answer comes first, then the team's choice. `unlisted` are the candidature's
 * letters without an agreement to be named, which hold for every line of their organisation.
 */
export function lineState(
  line: Line,
  evidence: readonly Evidence[],
  setback: Setback,
  unlisted: readonly Evidence[],
): LineState {
  const standing = standingOf(line, evidence, setback);
  const letters = [...evidence, ...unlisted.filter((one) => isFrom(line.funder, one))];
  const consents = letters.flatMap(({ consent }) => consent ?? []);
  const isResolved = evidence.some(({ state }) => state === 'voted');
  const hasAgreed = isSecured(standing) && consents.every((consent) => consent === 'listed');
  const isNamedInPublic = isResolved || hasAgreed || (line.mayBeNamed && !consents.includes('refused'));
  return { ...standing, isNamedInPublic };
}
