import type { ReadDb } from '#kit/db/database.ts';
import type { CorrectionTables } from '../model/correction.tables.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { readCorrections } from '../sittings/corrections.queries.ts';
import { correctedHeld } from '../sittings/corrections.rules.ts';
import { readSittingPast } from '../sittings/history.queries.ts';
import type { HeldSitting } from '../sittings/history.rules.ts';

/** A sitting as recorded, with its past and its corrections laid over both. */
export async function readCorrected(db: ReadDb, sitting: SittingNow): Promise<HeldSitting> {
  const { id, assembly } = sitting;
  const past = await readSittingPast(db.withTables<CouncilTables>(), { id, assemblyId: assembly.id });
  return correctedHeld({ sitting, past }, await readCorrections(db, id));
}

/** By number of correction, the day on which it was sent to the préfecture. */
export async function readSentDays(db: ReadDb, sittingId: string): Promise<ReadonlyMap<number, string>> {
  const rows = await db
    .withTables<CorrectionTables>()
    .selectFrom('council.correction_transmission')
    .select(['number', 'sent_on'])
    .where('sitting_id', '=', sittingId)
    .orderBy('rank')
    .execute();
  return new Map(rows.map((row) => [row.number, row.sent_on]));
}
