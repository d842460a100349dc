// A commitment as a funding line or a target of the plan, and the reverse.
import type { Commitment, Target } from '#evidence/public.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { PlanAmount, PlanTarget } from '../../model/plan.rules.ts';
import type { CommitmentDraft } from '../commitments/commitment-form.rules.ts';
import { type FundingDraft, newFundingLine } from './draft.rules.ts';
import { centsWithoutYear } from './sums.rules.ts';

/**
 * What `label.plan.details` holds for one commitment. The commitment may have changed since, elsewhere: `amount`,
 * `wording` and `value` only count while they agree with it.
 */
export type CommitmentDetails = Partial<
  Omit<FundingDraft, 'id' | 'funder' | 'kind'> & Pick<PlanTarget, 'startValue' | 'value'>
> & {
  readonly leftWithAction?: true;
  /** Of a target that has no value for now, which a commitment cannot hold. */
  readonly indicator?: Target;
};

export function isFunding({ kind }: Pick<Commitment, 'kind'>): boolean {
  return kind === 'cash' || kind === 'in_kind';
}

/** A total that was raised elsewhere keeps its years, and the rest has none. One that is now below them loses them. */
function amountOf(totalCents: number | null, saved: PlanAmount | undefined): PlanAmount {
  const amount = { totalCents, byYear: saved?.byYear ?? {} };
  const agrees = totalCents === saved?.totalCents || (centsWithoutYear(amount) ?? -1) >= 0;
  return agrees ? amount : { totalCents, byYear: {} };
}

export function fundingOf(commitment: Commitment, details: CommitmentDetails): FundingDraft {
  const { id, owner, wording, kind, now } = commitment;
  const totalCents = now.amountCents === null ? null : Number(now.amountCents);
  const isSameAmount = details.amount?.totalCents === totalCents;
  return {
    ...newFundingLine(id, owner),
    funderKind: details.funderKind ?? null,
    wording: wording.fr,
    kind: kind === 'in_kind' ? 'in_kind' : 'cash',
    amount: amountOf(totalCents, details.amount),
    actionId: details.actionId ?? null,
    mayBeNamed: details.mayBeNamed ?? false,
    ...(isSameAmount && {
      statedState: details.statedState ?? 'planned',
      statedDay: details.statedDay ?? null,
    }),
  };
}

/** The commitment's wording: « 12 créations par an ». It is stored, and compared at each reading. */
function promiseOf({ wording, value }: Pick<PlanTarget, 'wording' | 'value'>): string {
  return value === null ? wording : `${formatNumber(value, 'fr')} ${wording}`;
}

export function targetOf({ id, wording, target, now }: Commitment, details: CommitmentDetails): PlanTarget {
  const saved = { wording: details.wording ?? '', value: details.value ?? null };
  const typed = promiseOf(saved) === wording.fr ? saved : { wording: wording.fr, value: null };
  return {
    id,
    actionId: details.actionId ?? null,
    ...(target ? { wording: target.name.fr, value: target.value } : typed),
    startValue: details.startValue ?? null,
    due: now.due,
  };
}

const defaultWordings = {
  cash: { fr: 'Financement du projet', en: 'Funding for the project' },
  in_kind: { fr: 'Apport en nature', en: 'Contribution in kind' },
} as const;

export function fundingCommitment(line: FundingDraft, stored: Commitment | undefined): CommitmentDraft {
  const { totalCents } = line.amount;
  const isDefault = ['', defaultWordings.cash.fr, defaultWordings.in_kind.fr].includes(line.wording);
  const typed = line.wording === stored?.wording.fr ? stored.wording : { fr: line.wording, en: null };
  return {
    wording: isDefault ? defaultWordings[line.kind] : typed,
    owner: line.funder,
    kind: line.kind,
    amountCents: totalCents === null ? null : BigInt(totalCents),
    due: stored?.now.due ?? null,
  };
}

/** A new target is the promise of `carrier`. A stored one keeps its words, and its indicator, unless they change. */
export function targetCommitment(
  target: PlanTarget,
  carrier: string,
  stored: Commitment | undefined,
  indicator: Target | undefined = stored?.target,
): CommitmentDraft {
  const { wording, value, due } = target;
  const promise = promiseOf(target);
  const keepsIndicator = indicator?.name.fr === wording && value !== null;
  const isSame = keepsIndicator ? stored?.target?.value === value : stored?.wording.fr === promise;
  return {
    wording: stored && isSame ? stored.wording : { fr: promise, en: null },
    owner: stored?.owner ?? carrier,
    kind: stored?.kind === 'trajectory' ? 'trajectory' : 'result',
    amountCents: null,
    due,
    target: keepsIndicator ? { ...indicator, value } : null,
  };
}
