// Headcounts written from the table. An exact one is a company fact; a bracket is a figure in words, as from an import.

import { present } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { type FigureOrigin, storeHeadcounts } from '#register/actors/company-facts/headcounts.actions.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { ChangedCell } from '#register/actors/fields/change.rules.ts';
import type { FieldEdit } from '#register/actors/fields/queries.ts';
import type { FieldAuthor } from '#register/actors/fields/values.actions.ts';
import { withBuiltIn } from '#register/actors/figures/built-in.rules.ts';
import { storeFigures } from '#register/actors/figures/figures.actions.ts';
import { storeBuiltIn } from '#register/actors/figures/indicators.actions.ts';
import { readIndicators } from '#register/actors/figures/indicators.queries.ts';
import { storeSource } from '#register/actors/sources/actions.ts';
import { teamSource } from '#register/actors/sources/rules.ts';
import { bracketText, isExact } from './headcount.rules.ts';

export type FigureWriter = Reader & FieldAuthor & { readonly db: Tx };

/** The source of what the team types: its own entry of the day. */
export async function teamOrigin({ db: tx, at, acting }: FigureWriter): Promise<FigureOrigin> {
  const source = teamSource(acting.organisationName, civilDay(at));
  const { mark, readOn } = source;
  return { sourceId: await storeSource(tx, source, at), mark, readOn, mandateId: acting.id, at };
}

function isBracket({ value }: FieldEdit): boolean {
  return value !== null && !isExact(value);
}

/** Returns the cells with what each replaced. */
export async function writeHeadcounts(
  writer: FigureWriter,
  year: number,
  cells: readonly ChangedCell[],
): Promise<ChangedCell[]> {
  const { db: tx } = writer;
  const origin = await teamOrigin(writer);
  const withdrawn = await storeHeadcounts(
    tx,
    year,
    cells.map(({ actorId, value, replaced }) => ({
      actorId,
      headcount: isExact(value) ? Number(value) : null,
      restored: replaced,
    })),
    origin,
  );
  const brackets = cells.filter((cell) => isBracket(cell) && !cell.replaced?.length);
  if (brackets.length > 0) {
    const known = present(
      withBuiltIn(await readIndicators(tx, writer.territory)).find(({ type }) => type === 'headcount'),
      'the headcount is a built-in indicator',
    );
    const indicator = known.source
      ? known
      : await storeBuiltIn(tx, known, { ...origin, territoryId: found(writer.territory).id });
    const figures = brackets.map(({ actorId, value }) => ({
      actorId,
      indicator,
      period: String(year),
      content: { is: 'words', words: bracketText(String(value), 'fr') } as const,
      note: null,
      replaces: null,
      line: null,
    }));
    await storeFigures(tx, figures, { ...origin, importId: null });
  }
  return cells.map((cell) => ({ ...cell, replaced: withdrawn.get(cell.actorId) }));
}
