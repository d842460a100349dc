import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { isSamePerson } from '#kit/imports/person-names.ts';
import { namesListedAt } from '#people/public.ts';

/** The address by which a letter came is its signatory's, unless it is listed under another name: a contact may send her director's letter. */
export async function ownAddress(
  ctx: Pick<Ctx, 'db' | 'data'>,
  email: string | null,
  signatoryName: string,
): Promise<string | null> {
  if (email === null) return null;
  const names = await namesListedAt(ctx, [email]);
  return names.length === 0 || names.some((name) => isSamePerson(name, signatoryName)) ? email : null;
}

export interface Signatory {
  readonly letterId: string;
  readonly name: string | null;
  readonly email: string | null;
}

/** Who signed each version of a letter, the current one first. */
export async function readSignatories({ db }: Pick<Ctx, 'db'>, invitationId: string): Promise<Signatory[]> {
  const { rows } = await sql<Signatory>`select letter_id as "letterId", name, email
    from label.letter_signatory join label.letter on id = letter_id
    where invitation_id = ${invitationId} order by version desc`.execute(db);
  return rows;
}
