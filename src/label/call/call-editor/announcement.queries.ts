import type { ReadDb } from '#kit/db/database.ts';
import type { LabelTables } from '../../model/tables.ts';

/** The ids of the teams whose candidature to this call is not before the jury yet. */
export async function teamsStillApplying(db: ReadDb, slug: string): Promise<string[]> {
  const teams = await db
    .withTables<LabelTables>()
    .selectFrom('label.candidature as candidature')
    .innerJoin('label.edition as edition', 'edition.id', 'candidature.edition_id')
    .select('candidature.organisation_id as id')
    .where('edition.slug', '=', slug)
    .where('candidature.standing', '<>', 'historical')
    .where('candidature.state', 'in', [
      'summary_received',
      'invited',
      'draft',
      'filed',
      'to_complete',
      'co_construction',
    ])
    .execute();
  return teams.map((one) => one.id);
}
