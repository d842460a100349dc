import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { readHolder } from './addresses.rules.ts';

/** A company's name today, whatever its credential was signed with. Null for a label. The caller has checked that the holder is shown. */
export async function presentHolderName({ db }: Pick<Ctx, 'db'>, asked: string): Promise<string | null> {
  const holder = readHolder(asked);
  if (holder?.kind !== 'cohort') return null;
  const { rows } = await sql<{
    name: string;
  }>`select name from register.actor where slug = ${holder.actor}`.execute(db);
  return rows[0]?.name ?? null;
}
