import type { ReadDb } from '#kit/db/database.ts';
import type { Precedence } from '../model/chair.rules.ts';
import type { PrecedenceTables } from '../model/member.tables.ts';

/** Ranks of vice-presidents and dates of birth, by person. For the secretariat only. */
export async function readPrecedence(
  db: ReadDb,
  assemblyId: string,
): Promise<ReadonlyMap<string, Precedence>> {
  const rows = await db
    .withTables<PrecedenceTables>()
    .selectFrom('council.member_precedence')
    .select(['person_id', 'vice_president_rank as vicePresidentRank', 'born'])
    .where('assembly_id', '=', assemblyId)
    .execute();
  return new Map(rows.map(({ person_id, ...precedence }) => [person_id, precedence]));
}
