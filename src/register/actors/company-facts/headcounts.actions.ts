import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Mark } from '../core/actor.rules.ts';
import { readFigures } from '../figures/data/figures.queries.ts';
import type { YearlyType } from '../figures/data/figures.rules.ts';
import { withdrawFigures } from '../publishing/copies.actions.ts';
import { type Restoration, restoreFigures } from '../publishing/figures.actions.ts';
import { type NewFact, storeFacts, storeWithdrawals } from './facts.actions.ts';
import { yearContent } from './yearly.rules.ts';

export interface HeadcountChange {
  /** Of a listed or archived actor. */
  readonly actorId: string;
  /** A whole number of people, from 0 to 1e9; null clears the year. */
  readonly headcount: number | null;
  /** To undo an edit: the facts and figures that it withdrew, which gave this headcount and come back with their sources. */
  readonly restored?: readonly string[] | undefined;
}

interface YearlyChange extends Restoration {
  /** People, or cents of euros. */
  readonly value: bigint | null;
}

interface Yearly {
  readonly type: YearlyType;
  readonly year: number;
}

export interface FigureOrigin {
  readonly sourceId: string;
  readonly mark: Mark;
  readonly readOn: string;
  readonly mandateId: string;
  readonly at: Date;
}

export function storeHeadcounts(
  tx: Tx,
  year: number,
  changes: readonly HeadcountChange[],
  origin: FigureOrigin,
): Promise<Map<string, string[]>> {
  const values = changes.map((one) => ({
    ...one,
    value: one.headcount === null ? null : BigInt(one.headcount),
  }));
  return storeYearlyFigures(tx, { type: 'headcount', year }, values, origin);
}

/**
 * Sets or clears a year's headcounts or turnovers. Every other value of that year, fact or indicator figure, is withdrawn, so that the new
 * one is shown. The caller checks the permission and writes
 * the journal row, which must not hold the values. Returns the ids withdrawn, by actor.
 */
export async function storeYearlyFigures(
  tx: Tx,
  { type, year }: Yearly,
  changes: readonly YearlyChange[],
  { sourceId, mark, readOn, mandateId, at }: FigureOrigin,
): Promise<Map<string, string[]>> {
  const withdrawn = new Map<string, string[]>();
  const ids = changes.map((one) => one.actorId);
  const held = await readFigures({ db: tx }, 'team', ids);
  const kept = new Set(changes.flatMap((one) => one.kept ?? []));
  const before = [...held].flatMap(([actorId, { years }]) => {
    const own = years.find((one) => one.type === type && one.year === year);
    const figures = own ? [...own.shown, ...own.competing].filter((one) => !kept.has(one.id)) : [];
    withdrawn.set(
      actorId,
      figures.map((one) => one.id),
    );
    return figures;
  });
  const factIds = before.filter((one) => one.code === null).map((one) => one.id);
  const figureIds = before.filter((one) => one.code !== null).map((one) => one.id);
  await storeWithdrawals(tx, factIds, mandateId, at);
  await withdrawFigures(tx, figureIds, { mandateId, at });
  const restored = await restoreFigures(tx, changes, { mandateId, at });
  const facts = changes.flatMap(({ actorId, value, hiddenBy: asked }): NewFact[] => {
    if (value === null || restored.has(actorId)) return [];
    const content = yearContent({ type, year }, value, false);
    return [{ id: newId(at), actorId, content, asked, sourceId, mark, readOn, replaces: null }];
  });
  await storeFacts(tx, facts, { importId: null, mandateId, at });
  return withdrawn;
}
