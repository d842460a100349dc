// Makes public the columns of tags that a list had first filled as a private file, and private again with its undo.
import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import type { Tx } from '#kit/db/database.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { owned, ownedActor, type Reader } from '#register/actors/core/territory.queries.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { ImportNow, Judged } from '../queries.ts';
import { publishesTags } from './rules.ts';
import { privateTags } from './tags.queries.ts';

type Scope = Pick<Reader, 'territory'>;

/** Of the columns that are marked `becomesPublic`. Answers the events for the journal. */
export async function setTagsPublic(
  tx: Tx,
  { territory }: Scope,
  { territoryId }: ImportNow,
  columns: readonly MappedColumn[],
  isPublic: boolean,
): Promise<JournalEvent[]> {
  const keys = columns.flatMap(({ own }) => (own?.becomesPublic && own.key) || []);
  if (keys.length === 0) return [];
  const { rows } = await sql<{ key: string }>`update register.own_column set public = ${isPublic}
    where ${owned({ territory })} and key = any(${keys}::text[]) and public <> ${isPublic} returning key`.execute(
    tx,
  );
  await sql`select register.note_actors(array(select distinct actor_id from register.own_value
    where field = any(${keys}::text[]) and ${ownedActor({ territory }, 'actor_id')}))`.execute(tx);
  const event = isPublic ? 'column.published' : 'column.made_private';
  return rows.map(({ key }) => ({ event, subject: `register/columns/${territoryId}`, data: { key } }));
}

/** A column that got another value since the preview stays private. */
export async function withTagsChecked(
  tx: Tx,
  { territory }: Scope,
  held: ImportNow,
  judged: Judged,
): Promise<readonly MappedColumn[]> {
  if (!publishesTags(judged.columns)) return judged.columns;
  await holdValues(tx);
  const tags = await privateTags({ db: tx, territory }, held, judged);
  return judged.columns.map((column) =>
    column.own?.becomesPublic && !tags.some(({ index, mayBePublic }) => index === column.index && mayBePublic)
      ? { ...column, own: { ...column.own, becomesPublic: false } }
      : column,
  );
}
