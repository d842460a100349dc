import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import type { CorrectionTables } from '../model/correction.tables.ts';
import type { Correction, CorrectionBody } from '../model/sitting.rules.ts';

const instants: ReadonlySet<string> = new Set(['at', 'castAt', 'givenAt', 'endedAt']);

function bodyOf(text: string): CorrectionBody {
  return JSON.parse(text, (key, value) => (instants.has(key) && value !== null ? new Date(value) : value));
}

/** The corrections of these sittings, the oldest first. */
export async function readCorrections(db: ReadDb, ...sittingIds: readonly string[]): Promise<Correction[]> {
  if (sittingIds.length === 0) return [];
  const rows = await db
    .withTables<CorrectionTables>()
    .selectFrom('council.correction')
    .select(['sitting_id as sittingId', 'number', 'kind', 'reason', 'at', sql<string>`body::text`.as('body')])
    .where('sitting_id', 'in', sittingIds)
    .orderBy('number')
    .execute();
  return rows.map(({ body, ...row }) => ({ ...bodyOf(body), ...row }));
}
