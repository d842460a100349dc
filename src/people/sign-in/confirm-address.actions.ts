import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import type { Tx } from '#kit/db/database.ts';
import { signInLinkKind } from '../links/kinds.rules.ts';
import { revokeLinksWhere } from '../links/writes.ts';

/** For an account that was invited by a copied link. From another browser, it ends all that the link's user set up to come back. */
export async function confirmAddress(
  tx: Tx,
  personId: string,
  { at, isSignedIn }: { readonly at: Date; readonly isSignedIn: boolean },
): Promise<JournalEvent[]> {
  const { rows } = await sql`update people.person set invited_mandates = null
    where id = ${personId} and invited_mandates is not null returning id`.execute(tx);
  if (rows.length === 0) return [];
  await revokeLinksWhere(tx, signInLinkKind, sql`copied and person_id = ${personId}`, at);
  const events = [{ event: 'person.confirmed', subject: `people/person/${personId}` }];
  if (isSignedIn) return events;
  for (const table of ['session', 'passkey', 'oidc_identity', 'api_token'])
    await sql`delete from ${sql.id('people', table)} where person_id = ${personId}`.execute(tx);
  await sql`delete from people.webhook_endpoint where mandate_id in (select id from people.mandate where person_id = ${personId})`.execute(
    tx,
  );
  return events;
}
