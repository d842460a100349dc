import { sql } from 'kysely';
import type { ReadDb, Tx } from '#kit/db/database.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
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

/** The slug of another deliberation of the same series that was published with this number, given automatically. */
export async function publishedAutomaticHolder(
  db: ReadDb,
  { id, assembly, standing }: Deliberation,
  actsNumber: string,
): Promise<string | null> {
  const row = await db
    .withTables<RecordTables>()
    .selectFrom('council.register_number as n')
    .innerJoin('council.act_publication as p', 'p.deliberation_id', 'n.deliberation_id')
    .innerJoin('council.deliberation as d', 'd.id', 'n.deliberation_id')
    .select('d.slug')
    .where('n.assembly_id', '=', assembly.id)
    .where('n.series', '=', standing === 'rehearsal' ? 'rehearsal' : 'real')
    .where('n.acts_number', '=', actsNumber)
    .where('n.origin', '=', 'automatic')
    .where('d.sitting_id', 'is not', null)
    .where('d.id', '<>', id)
    .executeTakeFirst();
  return row?.slug ?? null;
}
