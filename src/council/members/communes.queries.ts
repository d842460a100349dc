import type { ReadDb } from '#kit/db/database.ts';
import type { CommuneTables } from '../model/member.tables.ts';

/** The commune of each member who has one, by person. */
export async function readCommunes(db: ReadDb, assemblyId: string): Promise<ReadonlyMap<string, string>> {
  const rows = await db
    .withTables<CommuneTables>()
    .selectFrom('council.member_commune')
    .select(['person_id', 'commune'])
    .where('assembly_id', '=', assemblyId)
    .execute();
  return new Map(rows.map((row) => [row.person_id, row.commune]));
}
