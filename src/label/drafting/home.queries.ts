import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';

interface SignedLetter {
  readonly name: string;
  readonly at: Date;
}

/** The last two organisations that signed a letter which is still in force. */
export async function lastSigned({ db }: Pick<Ctx, 'db'>, candidatureId: string): Promise<SignedLetter[]> {
  const { rows } = await sql<SignedLetter>`
    select structure_name as name, signed_at as at from label.letter
    where candidature_id = ${candidatureId} and version = 1
      and not exists (select from label.letter_revocation as r where r.invitation_id = letter.invitation_id)
    order by signed_at desc, id desc limit 2`.execute(db);
  return rows;
}
