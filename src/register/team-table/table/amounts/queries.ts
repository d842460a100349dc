import type { Said } from '#kit/base/i18n.ts';
import { type Cents, sumCents } from '#kit/base/money.ts';
import { smallestDeal } from '#register/actors/company-facts/read-fact.rules.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { FieldEdit } from '#register/actors/fields/queries.ts';
import { type FactsByType, isYearTotal } from '#register/actors/figures/data/fact.rules.ts';
import { readFacts } from '#register/actors/figures/data/figures.queries.ts';
import { raisedFaults } from './faults.rules.ts';
import { yearlyAmountOf } from './rules.ts';

/** What the rounds of a year add up to, without that year's total. */
export function sumOfRounds(facts: FactsByType | undefined, year: number): Cents {
  const rounds = facts?.round.filter((one) => !isYearTotal(one) && one.date.startsWith(String(year))) ?? [];
  return sumCents(rounds.map((one) => one.euroCents ?? 0n));
}

/** The funds raised that cannot be stored. A year's total includes its rounds, which have their own dates, investors and sources. */
export async function raisedEditFaults<Edit extends FieldEdit>(
  ctx: Reader,
  edits: readonly Edit[],
): Promise<Map<Edit, Said>> {
  const faults = new Map<Edit, Said>();
  const raised = edits.filter(({ key }) => yearlyAmountOf(key)?.type === 'raised');
  if (raised.length === 0) return faults;
  const held = await readFacts(ctx, 'team', [...new Set(raised.map((one) => one.actorId))]);
  for (const edit of raised) {
    const rounds = sumOfRounds(held.get(edit.actorId), yearlyAmountOf(edit.key)?.year ?? 0);
    const cents = BigInt(String(edit.value ?? 0));
    if (cents < rounds) faults.set(edit, raisedFaults.belowRounds(rounds));
    else if (edit.value !== null && cents < smallestDeal)
      faults.set(edit, cents === 0n ? raisedFaults.ZERO : raisedFaults.TOO_SMALL);
  }
  return faults;
}
