import type { Tx } from '#kit/db/database.ts';
import type { CommuneTables } from '../model/member.tables.ts';

/** Sets a member's commune, or removes it when it is blank. Answers whether that changed anything. */
export async function storeCommune(
  tx: Tx,
  assemblyId: string,
  personId: string,
  commune: string,
): Promise<boolean> {
  const db = tx.withTables<CommuneTables>();
  const changed =
    commune === ''
      ? await db
          .deleteFrom('council.member_commune')
          .where('assembly_id', '=', assemblyId)
          .where('person_id', '=', personId)
          .returning('person_id')
          .execute()
      : await db
          .insertInto('council.member_commune')
          .values({ assembly_id: assemblyId, person_id: personId, commune })
          .onConflict((conflict) =>
            conflict
              .columns(['assembly_id', 'person_id'])
              .doUpdateSet({ commune })
              .where('council.member_commune.commune', '<>', commune),
          )
          .returning('person_id')
          .execute();
  return changed.length > 0;
}
