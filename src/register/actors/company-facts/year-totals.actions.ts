import { newId } from '#kit/base/ids.ts';
import type { Cents } from '#kit/base/money.ts';
import type { Tx } from '#kit/db/database.ts';
import { allReports, type FactContent, isYearTotal } from '../figures/data/fact.rules.ts';
import { readFacts } from '../figures/data/figures.queries.ts';
import { type Restoration, restoreFigures } from '../publishing/figures.actions.ts';
import { type NewFact, storeFacts, storeWithdrawals } from './facts.actions.ts';
import type { FigureOrigin } from './headcounts.actions.ts';
import { yearContent } from './yearly.rules.ts';

export interface YearTotalChange extends Restoration {
  /** Zero leaves the year without a total. */
  readonly cents: Cents;
}

/**
 * Replaces what these companies raised in a year; their rounds stay. The caller checks the permission and writes the journal row,
 * which must not hold the values. Returns the ids withdrawn, by actor.
 */
export async function storeYearTotals(
  tx: Tx,
  year: number,
  changes: readonly YearTotalChange[],
  origin: FigureOrigin,
): Promise<Map<string, string[]>> {
  const withdrawn = new Map<string, string[]>();
  if (changes.length === 0) return withdrawn;
  const ids = changes.map((one) => one.actorId);
  const kept = new Set(changes.flatMap((one) => one.kept ?? []));
  for (const [actorId, facts] of await readFacts({ db: tx }, 'team', ids)) {
    const totals = allReports(facts).filter(
      (one) => isYearTotal(one) && one.date === String(year) && !kept.has(one.id),
    );
    withdrawn.set(
      actorId,
      totals.map((one) => one.id),
    );
  }
  await storeWithdrawals(tx, [...withdrawn.values()].flat(), origin.mandateId, origin.at);
  const facts = changes.flatMap(({ actorId, cents, hiddenBy: asked }): NewFact[] => {
    const content: FactContent = {
      ...yearContent({ type: 'round', year }, cents, false),
      kind: 'year_total',
    };
    return cents === 0n ? [] : [{ ...origin, id: newId(origin.at), actorId, content, asked, replaces: null }];
  });
  await storeFacts(tx, facts, { ...origin, importId: null });
  await restoreFigures(tx, changes, origin);
  return withdrawn;
}
