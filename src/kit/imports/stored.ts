// An import whose file is kept as a draft until it is applied. Each feature has its own table, with these columns.

import { type Selectable, sql } from 'kysely';
import { isId } from '../base/ids.ts';
import type { Ctx } from '../context/ctx.ts';
import type { Tx } from '../db/database.ts';
import type { Jsonb } from '../db/parameters.ts';
import { sheetsHold } from '../tables/search-sheets.ts';
import type { TextFormat } from '../tables/text-format.ts';
import type { Choices } from './target.ts';

interface Columns {
  id: string;
  state: 'draft' | 'applied' | 'undone' | 'abandoned';
  file_name: string;
  file_sha256: string;
  file: string | null;
  source: Jsonb<unknown>;
  choices: Jsonb<Choices | null>;
  added: Jsonb<readonly string[]>;
  at: Date;
}

/** A module's own table, with these columns. */
export type ImportTable = `${string}.past_import`;
type Tables = Record<ImportTable, Columns>;

/** `source` is what the upload form said about the file; `added` names the records that it added. */
export type StoredImport<Source> = Omit<Selectable<Columns>, 'source'> & {
  readonly source: Source;
  /** Its members are stored among those of `source`. */
  readonly format: TextFormat;
};
export type ListedImport<Source> = Pick<StoredImport<Source>, 'id' | 'state' | 'file_name' | 'source' | 'at'>;
export type ImportState = Columns['state'];

const draftMs = 7 * 24 * 3600 * 1000;

export async function listImports<Source>(
  { db }: Pick<Ctx, 'db'>,
  table: ImportTable,
): Promise<ListedImport<Source>[]> {
  const rows = await db
    .withTables<Tables>()
    .selectFrom(table)
    .select(['id', 'state', 'file_name', 'source', 'at'])
    .where('state', '<>', 'abandoned')
    .orderBy('at', 'desc')
    .execute();
  return rows as ListedImport<Source>[];
}

export async function findImport<Source>(
  { db }: Pick<Ctx, 'db'>,
  table: ImportTable,
  id = '',
): Promise<StoredImport<Source> | null> {
  if (!isId(id)) return null;
  const query = db.withTables<Tables>().selectFrom(table).selectAll().where('id', '=', id);
  const row = await query.executeTakeFirst();
  if (!row) return null;
  const { encoding, separator, ...source } = row.source as TextFormat;
  return { ...row, source: source as Source, format: { encoding, separator } };
}

export function bytesOf({ file }: StoredImport<unknown>): Uint8Array {
  return Buffer.from(file ?? '', 'base64');
}

/** Drafts left for a week are discarded now, since a file may have columns that name people. */
export async function addDraft(
  tx: Tx,
  table: ImportTable,
  { format, ...draft }: Omit<StoredImport<object>, 'state' | 'choices' | 'added'>,
): Promise<void> {
  const db = tx.withTables<Tables>();
  await db
    .updateTable(table)
    .set({ state: 'abandoned', file: null })
    .where('state', '=', 'draft')
    .where('at', '<', new Date(draft.at.getTime() - draftMs))
    .execute();
  await db
    .insertInto(table)
    .values({
      ...draft,
      state: 'draft',
      source: JSON.stringify({ ...draft.source, ...format }),
      choices: 'null',
      added: '[]',
    })
    .execute();
}

export async function lockState(tx: Tx, table: ImportTable, id: string): Promise<ImportState | undefined> {
  const query = tx.withTables<Tables>().selectFrom(table).select('state').where('id', '=', id).forUpdate();
  return (await query.executeTakeFirst())?.state;
}

export interface ImportChange {
  readonly choices?: Choices | null;
  readonly added?: readonly string[];
  readonly format?: TextFormat;
}

export async function updateImport(
  tx: Tx,
  table: ImportTable,
  id: string,
  state: ImportState,
  { choices, added, format }: ImportChange,
): Promise<void> {
  await tx
    .withTables<Tables>()
    .updateTable(table)
    .set({
      state,
      ...(state !== 'draft' && { file: null }),
      ...(choices !== undefined && { choices: JSON.stringify(choices) }),
      ...(format && { source: sql`(source - 'separator') || ${JSON.stringify(format)}::jsonb` }),
      ...(added && { added: JSON.stringify(added) }),
    })
    .where('id', '=', id)
    .execute();
}

/** Abandons the drafts whose file holds an erased person's address. */
export async function abandonDraftsWith(
  tx: Tx,
  table: ImportTable,
  emails: readonly string[],
): Promise<void> {
  if (emails.length === 0) return;
  const { rows } = await sql<{
    id: string;
  }>`select id from ${sql.table(table)} where state = 'draft' for update`.execute(tx);
  for (const { id } of rows) {
    const draft = await findImport({ db: tx }, table, id);
    if (draft && (await sheetsHold(bytesOf(draft), emails)))
      await updateImport(tx, table, id, 'abandoned', {});
  }
}
