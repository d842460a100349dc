import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';

interface SignedLetter {
  readonly name: string;
  readonly at: Date;
}

/** The last two organisations that signed a letter which is still in force, by their corrected names. */
export async function lastSigned({ db }: Pick<Ctx, 'db'>, candidatureId: string): Promise<SignedLetter[]> {
  const { rows } = await sql<SignedLetter>`
    select signed_at as at, (select structure_name from label.letter as last
      where last.invitation_id = letter.invitation_id order by version desc limit 1) as name
    from label.letter
    where candidature_id = ${candidatureId} and version = 1
      and not exists (select from label.letter_revocation as r where r.invitation_id = letter.invitation_id)
    order by signed_at desc, id desc limit 2`.execute(db);
  return rows;
}
