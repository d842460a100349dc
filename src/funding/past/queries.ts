import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Room } from './rules.ts';

type Db = Pick<Ctx, 'db'>;

export async function readRoom({ db }: Db, envelopeId: string): Promise<Room> {
  const { rows } = await sql<{ account: keyof Room; day: string; cents: bigint }>`
    select account, starts_on as day, cents from funding.turnover
    where envelope_id = ${envelopeId} and grain = 'day' and account in ('available', 'credits')`.execute(db);
  const room: Room = { available: new Map(), credits: new Map() };
  for (const { account, day, cents } of rows) room[account].set(day, cents);
  return room;
}

export interface EarlierImport {
  readonly version: number;
  /** False once its commitments were all reversed. */
  readonly stands: boolean;
}

/** The last import of each of these keys. */
export async function earlierImports(
  { db }: Db,
  keys: readonly string[],
): Promise<Map<string, EarlierImport>> {
  const { rows } = await sql<EarlierImport & { key: string }>`
    select key, version, (select sum(signed_cents) from funding.entry
      where award_id = application_id and kind = 'commitment') > 0 as stands
    from funding.imported_award where key = any (${keys}::text[]) order by version`.execute(db);
  return new Map(rows.map((row) => [row.key, row]));
}
