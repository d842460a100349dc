// A pair that was decided in the inbox can be reopened from its own pages. The inbox's decision is then undone too.
import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';

/** As the inbox's receipt names it: the merged profile's slug, or those of a pair kept apart. */
type Reopened = { readonly absorbed: string } | { readonly a: string; readonly b: string };

export async function undoInboxDecision(
  tx: Tx,
  reopened: Reopened,
  { at, mandateId }: { readonly at: Date; readonly mandateId: string },
): Promise<void> {
  const reversed = 'absorbed' in reopened ? reopened : { a: reopened.b, b: reopened.a };
  await sql`update register.inbox_decision set undone_at = ${at}, undone_by = ${mandateId}
    where origin = 'doublons' and undone_at is null
      and receipt in (${JSON.stringify(reopened)}::jsonb, ${JSON.stringify(reversed)}::jsonb)`.execute(tx);
}
