import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { type Commitment, pledgedAmount, type VotedTerms } from '../core/commitment.rules.ts';

function termsOf(commitment: Commitment): VotedTerms {
  const { wording, owner, kind, now, target } = commitment;
  const amountCents = pledgedAmount(commitment)?.toString() ?? null;
  return { wording, owner, kind, amountCents, due: now.due, ...(target && { target }) };
}

/** Records which resolution voted a commitment as it now stands. Null says that none did. */
export async function citeResolution(
  tx: Tx,
  commitment: Commitment,
  resolutionId: string | null,
): Promise<void> {
  const terms = resolutionId && JSON.stringify(termsOf(commitment));
  await sql`insert into evidence.commitment_resolution (commitment_id, resolution_id, terms)
    values (${commitment.id}, ${resolutionId}, ${terms}::text::jsonb)
    on conflict (commitment_id) do update set resolution_id = excluded.resolution_id, terms = excluded.terms`.execute(
    tx,
  );
}
