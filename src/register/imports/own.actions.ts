import { sql } from 'kysely';
import { assert } from '#kit/base/result.ts';
import { someWithPauses, withPauses } from '#kit/base/sequence.ts';
import type { Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { type CellValue, sameValue, valueList } from '#kit/fields/field.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { unknownSizeKind, unknownSizeLabel } from '#register/actors/core/unknown-size.rules.ts';
import { createColumn, createTerm } from '#register/actors/fields/create.actions.ts';
import { withChoices } from '#register/actors/fields/names.rules.ts';
import { actorFields, type FieldEdit, ownColumns, storedActors } from '#register/actors/fields/queries.ts';
import { storeSectors } from '#register/actors/fields/sectors.actions.ts';
import { type FieldAuthor, writeOwnValues } from '#register/actors/fields/values.actions.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { isSectorParent, ownFieldContent } from '#register/actors/model/subdomain.rules.ts';
import { givesUnknownSize } from './kinds/plan.rules.ts';
import { filledColumns } from './own-columns.rules.ts';
import { chosenTerms } from './own-terms.rules.ts';
import type { PlannedRow } from './plan-import.rules.ts';
import type { ImportNow } from './queries.ts';

type Scope = Pick<Reader, 'territory'>;

interface NewTerm {
  readonly field: 'domains' | 'kind';
  readonly parent: string;
  readonly name: string;
  /** The values that mean it. */
  readonly contents: readonly string[];
}

async function usedNewTerms(
  columns: readonly MappedColumn[],
  rows: Iterable<PlannedRow>,
): Promise<NewTerm[]> {
  const terms = (['domains', 'kind'] as const).flatMap((field) =>
    chosenTerms(columns, field).flatMap(({ name, code, parent }): NewTerm[] => {
      if (parent === null) return [];
      return [
        {
          field,
          parent,
          name,
          contents: isSectorParent(parent) ? [code, ownFieldContent(parent, name)] : [code],
        },
      ];
    }),
  );
  const unused = new Set<unknown>(terms.flatMap(({ contents }) => contents));
  for await (const { changes, remarks } of withPauses(terms.length > 0 ? rows : [])) {
    for (const { after } of changes) unused.delete(after);
    for (const { own, edit } of remarks)
      for (const value of [own?.value, ...valueList(edit?.value ?? null)]) unused.delete(value);
  }
  return terms.filter(({ contents }) => contents.some((one) => !unused.has(one)));
}

/** Does nothing if no row uses it, or if it exists. */
async function createUnknownSizeKind(
  tx: Tx,
  scope: Scope,
  rows: Iterable<PlannedRow>,
  author: FieldAuthor,
): Promise<void> {
  const usesIt = ({ remarks }: PlannedRow): boolean =>
    remarks.some(({ own, edit }) => (own ?? edit)?.value === unknownSizeKind.code);
  if (!(await someWithPauses(rows, usesIt))) return;
  for (const label of [unknownSizeKind.label, unknownSizeLabel])
    if ((await createTerm(tx, scope, { ...unknownSizeKind, field: 'kind', label }, author)).ok) return;
}

/** Creates the sectors and kinds that the rows use, and the columns and choices that were asked for. Answers the columns with their keys. */
export async function createOwn(
  tx: Tx,
  scope: Scope,
  columns: readonly MappedColumn[],
  rows: Iterable<PlannedRow>,
  author: FieldAuthor,
): Promise<MappedColumn[]> {
  const terms = (await usedNewTerms(columns, rows)).map((one) => ({
    ...one,
    label: { fr: one.name, en: one.name },
  }));
  await storeSectors(
    tx,
    scope,
    terms.filter(({ field }) => field === 'domains'),
    author,
  );
  // It is refused only if it exists already, perhaps under a later name.
  for (const kind of terms.filter(({ field }) => field === 'kind')) await createTerm(tx, scope, kind, author);
  if (givesUnknownSize(columns)) await createUnknownSizeKind(tx, scope, rows, author);
  const reader = { db: tx, territory: scope.territory };
  const keys = new Map<number, string>();
  for (const { from, field, stored, newChoices } of filledColumns(
    columns,
    await ownColumns(reader),
    await actorFields(reader),
  )) {
    if (stored === null) {
      const created = await createColumn(
        tx,
        scope,
        {
          label: field.label,
          type: field.type,
          choices: newChoices,
          imported: true,
          public: from.own?.isPublic === true,
        },
        author,
      );
      assert(created.ok, 'a new column was given a free name');
      keys.set(from.index, created.value);
    } else if (newChoices.length > 0)
      await sql`update register.own_column set choices = ${JSON.stringify(withChoices(stored.choices, newChoices))}::jsonb
        where id = ${stored.id}::uuid`.execute(tx);
  }
  return columns.map((one) =>
    one.own ? { ...one, own: { ...one.own, key: keys.get(one.index) ?? one.own.key } } : one,
  );
}

type OwnRow = Pick<PlannedRow, 'actor' | 'remarks'>;

/** Each cell that the rows change, with its first value before and its last after. */
export function ownEdits(
  columns: readonly MappedColumn[],
  rows: readonly OwnRow[],
): (FieldEdit & { readonly before: FieldEdit['value'] })[] {
  const edits = new Map<string, FieldEdit & { before: FieldEdit['value'] }>();
  for (const { actor: actorId, remarks } of rows)
    for (const { own } of remarks) {
      if (!own || actorId === null) continue;
      const key = columns[own.column]?.own?.key ?? 'kind';
      const { before } = edits.get(`${actorId} ${key}`) ?? own;
      edits.set(`${actorId} ${key}`, { actorId, key, value: own.value, before });
    }
  return [...edits.values()];
}

/** Puts back the own values of these actors that an import replaced, except where somebody has changed them since. */
export async function undoOwn(
  tx: Tx,
  scope: Scope,
  { id: importId, judged }: ImportNow,
  actorIds: readonly string[],
  author: FieldAuthor,
): Promise<void> {
  // With `offset 0` the rows are found by actor, and not among all those of the import.
  const { rows } = await sql<OwnRow>`select actor_id as actor, remarks
    from (select * from register.import_row where ${among('actor_id', actorIds)} offset 0) as theirs
    where import_id = ${importId}::uuid and remarks @> '[{"code": "OWN_VALUE"}]' order by line`.execute(tx);
  const edits = ownEdits(judged?.columns ?? [], rows);
  if (edits.length === 0) return;
  const actors = await storedActors(
    { db: tx, territory: scope.territory },
    { ids: [...new Set(edits.map((one) => one.actorId))] },
  );
  const now = new Map(actors.map((one) => [one.id, one.values]));
  const merged = await sql<{ id: string; values: Record<string, CellValue> }>`
    select a.id, jsonb_object_agg(v.field, v.value) as values from register.actor as a join register.own_value as v on v.actor_id = a.id
    where ${among('a.id', actorIds)} and a.survivor_id is not null group by a.id`.execute(tx);
  const ofMerged = new Map(merged.rows.map((one) => [one.id, one.values]));
  const standing = edits.filter(({ actorId, key, value }) => {
    if (ofMerged.has(actorId)) return sameValue(ofMerged.get(actorId)?.[key] ?? null, value);
    const held = now.get(actorId)?.[key] ?? null;
    return sameValue(key === 'kind' ? valueList(held).slice(1) : held, value);
  });
  await writeOwnValues(
    tx,
    standing.map((one) => ({ ...one, value: one.before })),
    author,
  );
}
