// The choices made for files that were imported, to suggest them for the next one. An import that is undone is forgotten.
import { sql } from 'kysely';
import type { ReadDb, Tx } from '../db/database.ts';
import { answeredChoices, type Review } from './review.ts';
import type { Choices } from './target.ts';

const keptMax = 20;

/** Latest first. */
export async function rememberedChoices(db: ReadDb, target: string, owner: string): Promise<Choices[]> {
  const { rows } = await sql<{ choices: Choices }>`select choices from totem.import_choice
    where target = ${target} and owner = ${owner} order by rank desc`.execute(db);
  return rows.map((row) => row.choices);
}

/** Answers about some rows are not kept, nor is the filter: both may name people. */
export async function rememberChoices(
  tx: Tx,
  importId: string,
  owner: string,
  review: Review,
): Promise<void> {
  const { columns, ...rest } = answeredChoices(review);
  const choices = {
    ...rest,
    columns: columns.map((column) => ({ ...column, keep: undefined })),
    answers: review.questions.answers('remembered'),
  };
  await sql`insert into totem.import_choice (import_id, target, owner, choices)
    values (${importId}::uuid, ${choices.target}, ${owner}, ${JSON.stringify(choices)}::jsonb)`.execute(tx);
  await sql`delete from totem.import_choice where import_id in (select import_id from totem.import_choice
    where target = ${choices.target} and owner = ${owner} order by rank desc offset ${keptMax})`.execute(tx);
}

/** Call it in the transaction that undoes an import. */
export async function forgetChoices(tx: Tx, importId: string): Promise<void> {
  await sql`delete from totem.import_choice where import_id = ${importId}::uuid`.execute(tx);
}
