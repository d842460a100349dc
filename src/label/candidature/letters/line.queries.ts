import { sql } from 'kysely';
import { findCommitment } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type AskedLine, askedLineOf } from './line.rules.ts';

type Reader = Pick<Ctx, 'db'>;

export interface LineRequest {
  readonly invitationId: string;
  readonly line: AskedLine;
  readonly askedAt: Date;
  /** Neither signed, declined nor revoked. */
  readonly isOpen: boolean;
}

/** A candidature's requests that name a funding line, by their id. */
export async function lineRequests(ctx: Reader, candidatureId: string): Promise<Map<string, LineRequest>> {
  const { rows } = await sql<LineRequest>`
    select id as "invitationId", funding_line as line, at as "askedAt",
      declined_at is null and not exists (select from label.letter_revocation where invitation_id = request.id)
        and not exists (select from label.letter where invitation_id = request.id) as "isOpen"
    from label.letter_invitation as request
    where candidature_id = ${candidatureId} and funding_line is not null order by at, id`.execute(ctx.db);
  return new Map(rows.map((row) => [row.invitationId, row]));
}

export async function requestedLine(ctx: Reader, invitationId: string): Promise<AskedLine | null> {
  const { rows } = await sql<{ line: AskedLine | null }>`
    select funding_line as line from label.letter_invitation where id = ${invitationId}`.execute(ctx.db);
  return rows[0]?.line ?? null;
}

/** The candidature's funding line that has this id, as it stands today. */
export async function findLine(ctx: Reader, candidatureId: string, id: string): Promise<AskedLine | null> {
  const commitment = await findCommitment(ctx, id);
  return commitment?.subject === `label/candidature/${candidatureId}` ? askedLineOf(commitment) : null;
}
