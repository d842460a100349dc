// Turnovers and funds raised written from the table, as company facts. Each replaces the value that its cell showed.

import type { Cents } from '#kit/base/money.ts';
import { type FigureOrigin, storeYearlyFigures } from '#register/actors/company-facts/headcounts.actions.ts';
import { storeYearTotals } from '#register/actors/company-facts/year-totals.actions.ts';
import type { ChangedCell } from '#register/actors/fields/change.rules.ts';
import { readFacts } from '#register/actors/figures/data/figures.queries.ts';
import { type FigureWriter, teamOrigin } from '../headcount.actions.ts';
import { sumOfRounds } from './queries.ts';
import type { YearlyAmount } from './rules.ts';

/**
 * Returns the cells with what each replaced. Cells that come with it already are those of an undo.
 * `origin` is the source of funds raised, where it is not the team's own entry.
 */
export async function writeAmounts(
  writer: FigureWriter,
  { type, year }: YearlyAmount,
  cells: readonly ChangedCell[],
  origin?: FigureOrigin,
): Promise<ChangedCell[]> {
  const withdrawn =
    type === 'turnover'
      ? await writeTurnovers(writer, year, cells)
      : await writeRaised(writer, year, cells, origin ?? (await teamOrigin(writer)));
  return cells.map((cell) => ({ ...cell, replaced: withdrawn.get(cell.actorId) ?? [] }));
}

function centsOf({ value }: ChangedCell): Cents | null {
  return value === null ? null : BigInt(String(value));
}

/** A first turnover is confidential. A correction stays as public or as confidential as what it corrects. */
async function writeTurnovers(
  writer: FigureWriter,
  year: number,
  cells: readonly ChangedCell[],
): Promise<Map<string, string[]>> {
  const changes = cells.map((cell) => ({
    actorId: cell.actorId,
    value: centsOf(cell),
    restored: cell.replaced,
    hiddenBy: cell.before === null && cell.replaced === undefined ? ('team' as const) : undefined,
  }));
  return storeYearlyFigures(writer.db, { type: 'turnover', year }, changes, await teamOrigin(writer));
}

/** The amount is the year's total, as in a survey. Where the year's rounds reach it, no total is needed. */
async function writeRaised(
  writer: FigureWriter,
  year: number,
  cells: readonly ChangedCell[],
  origin: FigureOrigin,
): Promise<Map<string, string[]>> {
  const { db: tx } = writer;
  const ids = cells.map((cell) => cell.actorId);
  const held = await readFacts(writer, 'team', ids);
  const totals = cells.map((cell) => {
    const { actorId } = cell;
    const cents = cell.replaced ? 0n : (centsOf(cell) ?? 0n);
    const isNeeded = cents > sumOfRounds(held.get(actorId), year);
    return { actorId, cents: isNeeded ? cents : 0n, restored: cell.replaced };
  });
  return storeYearTotals(tx, year, totals, origin);
}
