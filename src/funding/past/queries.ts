import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { among } from '#kit/db/parameters.ts';
import type { Standing } from '../model/envelope.rules.ts';
import { type EarlierImport, type Room, storedWords } from './rules.ts';

type Db = Pick<Ctx, 'db'>;

export async function readRoom({ db }: Db, envelopeId: string): Promise<Room> {
  const { rows } = await sql<{ account: keyof Room; day: string; cents: bigint }>`
    select account, starts_on as day, cents from funding.turnover
    where envelope_id = ${envelopeId} and grain = 'day' and account in ('available', 'credits') order by starts_on`.execute(
    db,
  );
  const room: Room = { available: new Map(), credits: new Map() };
  for (const { account, day, cents } of rows) room[account].set(day, cents);
  return room;
}

/** In the order they were filed. */
export async function awardIds({ db }: Db, standing: Standing): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`select application.id from funding.application
    join funding.decision on application_id = application.id and outcome = 'awarded'
    join funding.envelope on envelope.id = decision.envelope_id
    where standing = ${standing} order by application.on_day, application.id`.execute(db);
  return rows.map((row) => row.id);
}

/** The awards that were imported from rows with these keys, undone ones included. */
export async function earlierImports({ db }: Db, keys: readonly string[]): Promise<EarlierImport[]> {
  const { rows } = await sql<EarlierImport>`select key, version, application_id as "awardId"
    from funding.imported_award where key = any (${keys}::text[]) order by version`.execute(db);
  return rows;
}

/** Whether any of these awards came with a territory. */
export async function namesTerritory({ db }: Db, ids: readonly string[]): Promise<boolean> {
  const { rows } = await sql`select from funding.application
    where ${among('id', ids)} and territory <> ${storedWords.territory} limit 1`.execute(db);
  return rows.length > 0;
}
