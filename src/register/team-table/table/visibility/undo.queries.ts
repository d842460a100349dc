import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { type ChangedCell, placeKey } from '#register/actors/fields/change.rules.ts';
import { confidentialColumns } from '#register/actors/fields/confidential-answers.queries.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { needKindOf, needOfCell } from '#register/actors/needs/cells.rules.ts';
import { readHeldNeeds } from '#register/actors/needs/visibility.queries.ts';
import { mayPublish } from '#register/actors/publishing/rules.ts';

/** Earlier releases did not record who hid a need. In a change that the company made, it was the company. */
export async function withHiders(
  db: ReadDb,
  cells: readonly ChangedCell[],
  mandateId: string,
): Promise<readonly ChangedCell[]> {
  const lacksHider = ({ key, before, value, hiddenBy }: ChangedCell): boolean =>
    needKindOf(key) !== null && !hiddenBy && !(needOfCell(before)?.isPublic && needOfCell(value)?.isPublic);
  if (!cells.some(lacksHider)) return cells;
  const { rows } =
    await sql`select from people.mandate where id = ${mandateId} and role like 'company%'`.execute(db);
  if (rows.length === 0) return cells;
  return cells.map((cell) => (lacksHider(cell) ? { ...cell, hiddenBy: 'company' } : cell));
}

/** The cells whose undoing would publish a need or an answer that the company hid. */
export async function cellsKeptHidden(
  db: ReadDb,
  cells: readonly ChangedCell[],
  fields: ReadonlyMap<string, Field>,
): Promise<Set<ChangedCell>> {
  const needs = cells.filter(({ key, before }) => needKindOf(key) !== null && needOfCell(before)?.isPublic);
  const held = await readHeldNeeds(
    db,
    needs.map((cell) => cell.actorId),
  );
  const answers = cells.filter(
    ({ key, before }) => before !== null && fields.get(key)?.own && fields.get(key)?.public,
  );
  const confidential = answers.length > 0 ? await confidentialColumns({ db }) : null;
  return new Set([
    ...needs.filter(
      (cell) => !mayPublish('team', cell.hiddenBy ?? held.get(placeKey(cell))?.hiddenBy ?? null),
    ),
    ...answers.filter(({ actorId, key }) => confidential?.get(actorId)?.includes(key)),
  ]);
}
