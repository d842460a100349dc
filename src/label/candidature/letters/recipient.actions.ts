// Changes the address of a request, and follows a person's corrected one.
import { sql } from 'kysely';
import type { AddressMove } from '#kit/context/declaration-shape.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { isSamePerson } from '#kit/imports/person-names.ts';
import { revokeLinksWhere } from '#people/writes.ts';
import { letterLinkKind } from './link-kind.rules.ts';
import { isToContact } from './recipient.queries.ts';

/** Call it after writing the address of these requests. */
export async function markContacts(tx: Tx, invitationIds: readonly string[]): Promise<void> {
  await sql`update label.letter_invitation as invitation set to_contact = not to_contact
    where id = any(${invitationIds}::uuid[]) and to_contact <> ${isToContact}`.execute(tx);
}

/** Gives the request to this address. If another one had it, its links stop opening. */
export async function storeRecipient(tx: Tx, invitationId: string, email: string, at: Date): Promise<void> {
  const moved = await sql`update label.letter_invitation set recipient_email = ${email}
    where id = ${invitationId} and recipient_email is distinct from ${email}`.execute(tx);
  if (!moved.numAffectedRows) return;
  await revokeLinksWhere(tx, letterLinkKind, sql`invitation_id = ${invitationId}`, at);
  await markContacts(tx, [invitationId]);
}

/** A link that has signed nothing is closed, since a mistyped address may be a stranger's. A signatory with another name does not move. */
export async function moveLetters(tx: Tx, moves: readonly AddressMove[], at: Date): Promise<void> {
  if (moves.length === 0) return;
  const given = sql`jsonb_to_recordset(${rowsAsJson(moves)}::jsonb) as given ("from" text, "to" text, "territoryId" uuid, names jsonb, "isShared" boolean)`;
  const isInScope = sql`candidature_id in (select id from label.candidature where organisation_id = coalesce("territoryId", organisation_id))`;
  const requests = await sql<{
    id: string;
  }>`update label.letter_invitation set recipient_email = "to" from ${given}
    where recipient_email = "from" and "isShared" is not true and ${isInScope} returning id`.execute(tx);
  const unsigned = sql`invitation_id = any(${requests.rows.map((row) => row.id)}::uuid[])
    and invitation_id not in (select invitation_id from label.letter where added_by is null)`;
  await revokeLinksWhere(tx, letterLinkKind, unsigned, at);
  const { rows } = await sql<{ id: string; name: string; to: string; names: string[] | null }>`
    select letter_id as id, name, "to", names from ${given}
    join label.letter_signatory on email = "from" join label.letter on letter.id = letter_id where ${isInScope}`.execute(
    tx,
  );
  for (const { id, name, to, names } of rows)
    if (!names?.length || names.some((own) => isSamePerson(own, name)))
      await sql`update label.letter_signatory set email = ${to} where letter_id = ${id}`.execute(tx);
}
