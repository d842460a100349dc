import { countedOutcome, type Outcome, type ReportedOutcomes } from './rules.ts';

/** Introductions that count alike. */
export interface CountedGroup extends ReportedOutcomes {
  /** Of the request. */
  readonly year: number;
  readonly isConfirmed: boolean;
  /** Null unless the company accepted. */
  readonly acceptedBy: string | null;
  readonly count: number;
}

export const funnelSteps = [
  'requested',
  'confirmed',
  'accepted',
  'answered',
  'meeting',
  'contract',
  'investment',
  'nothing',
  'unknown',
] as const;

/** An accepted introduction counts under one outcome, or as unknown. */
export type Funnel = Readonly<Record<(typeof funnelSteps)[number], number>>;

function total(groups: readonly CountedGroup[]): number {
  return groups.reduce((sum, one) => sum + one.count, 0);
}

function endingIn(groups: readonly CountedGroup[], outcome: Outcome | null): CountedGroup[] {
  return groups.filter((one) => one.acceptedBy !== null && countedOutcome(one) === outcome);
}

export function funnelOf(groups: readonly CountedGroup[]): Funnel {
  const accepted = total(groups.filter((one) => one.acceptedBy !== null));
  const unknown = total(endingIn(groups, null));
  return {
    requested: total(groups),
    confirmed: total(groups.filter((one) => one.isConfirmed)),
    accepted,
    answered: accepted - unknown,
    meeting: total(endingIn(groups, 'meeting')),
    contract: total(endingIn(groups, 'contract')),
    investment: total(endingIn(groups, 'investment')),
    nothing: total(endingIn(groups, 'nothing')),
    unknown,
  };
}

/** As in INSEE's rule for business statistics. */
const companiesMin = 3;

/** What a public page may say. An outcome is null unless at least three companies have it, so that none can be recognised. */
export interface PublicCounts extends Readonly<Record<Exclude<Outcome, 'nothing'>, number | null>> {
  readonly accepted: number;
  /** Of the accepted ones, those whose outcome is known. */
  readonly answered: number;
}

export function publicCounts(groups: readonly CountedGroup[]): PublicCounts {
  const { accepted, answered } = funnelOf(groups);
  const published = (outcome: Outcome): number | null => {
    const own = endingIn(groups, outcome);
    return new Set(own.map((one) => one.acceptedBy)).size < companiesMin ? null : total(own);
  };
  return {
    accepted,
    answered,
    meeting: published('meeting'),
    contract: published('contract'),
    investment: published('investment'),
  };
}
