import { sql } from 'kysely';
import type { ReadDb, Tx } from '#kit/db/database.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import { defaultPattern } from './numbering.rules.ts';

/** Until the commit, nobody else numbers, edits the text of or publishes a deliberation of this assembly. */
export async function lockRegister(tx: Tx, assemblyId: string): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtextextended(${`council/register/${assemblyId}`}, 0))`.execute(
    tx,
  );
}

export async function numberPattern(db: ReadDb, assemblyId: string): Promise<string> {
  const row = await db
    .withTables<RecordTables>()
    .selectFrom('council.numbering')
    .select('pattern')
    .where('assembly_id', '=', assemblyId)
    .executeTakeFirst();
  return row?.pattern ?? defaultPattern;
}

export async function isPublished(db: ReadDb, deliberationId: string): Promise<boolean> {
  const row = await db
    .withTables<RecordTables>()
    .selectFrom('council.act_publication')
    .select('deliberation_id')
    .where('deliberation_id', '=', deliberationId)
    .executeTakeFirst();
  return row !== undefined;
}

export interface StoredNumber {
  readonly number: string;
  readonly acts_number: string;
  readonly origin: 'typed' | 'automatic';
}

export function storedNumber(db: ReadDb, deliberationId: string): Promise<StoredNumber | undefined> {
  return db
    .withTables<RecordTables>()
    .selectFrom('council.register_number')
    .select(['number', 'acts_number', 'origin'])
    .where('deliberation_id', '=', deliberationId)
    .executeTakeFirst();
}
