import { sumCents } from '#kit/base/money.ts';
import { type CompanyFact, isYearTotal } from './fact.rules.ts';

/**
 * One company's rounds and yearly totals, each counted once already, as amounts that can be added up. A year then gives the larger of
 * its total and the sum of its rounds: a survey may have been answered before the year's last round.
 */
export function netOfRounds(facts: readonly CompanyFact[]): readonly CompanyFact[] {
  if (!facts.some(isYearTotal)) return facts;
  return [...Map.groupBy(facts, (one) => one.date.slice(0, 4)).values()].flatMap(netYear);
}

function netYear(facts: readonly CompanyFact[]): readonly CompanyFact[] {
  const total = facts.find(isYearTotal);
  const rounds = facts.filter((one) => one !== total);
  const last = rounds.at(-1);
  if (!total || !last || total.euroCents === null) return facts;
  const rest = total.euroCents - sumCents(rounds.map((one) => one.euroCents ?? 0n));
  if (rest <= 0n) return rounds.with(-1, { ...last, repeats: [...last.repeats, total, ...total.repeats] });
  return [
    { ...total, cents: rest, currency: 'EUR', euroCents: rest, stated: total },
    ...rounds.map((one): CompanyFact => ({ ...one, inYearTotal: true })),
  ];
}

/** Whether the fact has another report that the team should check. A year's total that its rounds add up to exactly is not one. */
export function hasDuplicate(fact: CompanyFact, ofType: readonly CompanyFact[]): boolean {
  if (isYearTotal(fact)) return fact.repeats.length > 0;
  return fact.repeats.some((report) => {
    if (!isYearTotal(report)) return true;
    const rounds = ofType.filter((one) => one.date.startsWith(report.date));
    return report.euroCents !== sumCents(rounds.map((one) => one.euroCents ?? 0n));
  });
}
