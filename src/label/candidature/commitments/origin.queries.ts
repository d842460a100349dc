// A commitment that nobody typed here says in its key where it comes from.
import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';

/** The key of a commitment that came in a dossier file, with the id that it has on the territory's own site. */
export function importedKey(candidatureId: string, homeId: string): string {
  return `dossier/${candidatureId}/${homeId}`;
}

/** For each imported commitment of a candidature, withdrawn or not, its id on the territory's own site. */
export async function homeCommitmentIds(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<Map<string, string>> {
  const { rows } = await sql<{ id: string; home: string }>`
    select id, split_part(key, '/', 3) as home from evidence.commitment
    where subject = ${`label/candidature/${candidatureId}`} and key like 'dossier/%'`.execute(ctx.db);
  return new Map(rows.map(({ id, home }) => [id, home]));
}

/** The rank that puts a new commitment last, withdrawn ones included. */
export async function nextRank(ctx: Pick<Ctx, 'db'>, subject: string): Promise<number> {
  const { rows } = await sql<{ rank: number }>`
    select coalesce(max(rank), 0) + 1 as rank from evidence.commitment where subject = ${subject}`.execute(
    ctx.db,
  );
  return rows[0]?.rank ?? 1;
}
