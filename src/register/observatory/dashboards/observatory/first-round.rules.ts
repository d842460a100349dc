import type { CompanyFact } from '#register/actors/figures/data/fact.rules.ts';
import { type FactsWithWords, raisedToDate } from '#register/actors/figures/data/figures.rules.ts';
import { stages } from '#register/actors/figures/data/stage.rules.ts';
import { totalOf, totalRaised } from '#register/actors/figures/data/summary.rules.ts';

/** Sources round their totals, so one within a twentieth of the rounds agrees with them. */
function statesMore(facts: FactsWithWords, rounds: readonly CompanyFact[], day: string): boolean {
  const stated = facts[raisedToDate]?.content;
  const missing = (totalRaised(facts, day).euroCents ?? 0n) - (totalOf(rounds).euroCents ?? 0n);
  return stated?.is === 'money' && missing * 20n > stated.cents;
}

/** Whether the earliest of these rounds may be the company's first. A series A may; a series B, or a larger stated total, shows earlier ones. */
export function startsAtFirstRound(
  facts: FactsWithWords,
  rounds: readonly CompanyFact[],
  day: string,
): boolean {
  const [year] = rounds.map(({ date }) => date.slice(0, 4)).sort();
  if (year === undefined || statesMore(facts, rounds, day)) return false;
  const stage = stages.find((one) => rounds.some(({ kind, date }) => kind === one && date.startsWith(year)));
  return stage === undefined || stage === 'seed' || stage === 'series_a';
}
