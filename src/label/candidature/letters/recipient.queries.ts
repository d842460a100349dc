// Whom a request reaches today. Each fragment is SQL on `label.letter_invitation as invitation`.
// They read the contacts as they are now, so a succession, a deletion, a merge and their undoing need no write here.
import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { findScope, unsubscribedAmong } from '#people/public.ts';
import { closedAmong } from '#register/public.ts';

export const organisationId: RawBuilder<string | null> = sql<
  string | null
>`(select register.survivor(id) from register.actor where slug = invitation.actor_slug)`;

/** The contacts of the organisation that was asked, with those of its merged profiles. */
const contacts = sql`(select id, name, email from register.contact where deleted_at is null
  and actor_id = any(${organisationId} || array(select id from register.actor where survivor_id = ${organisationId}))) as contact`;

export const contactName: RawBuilder<string | null> =
  sql`(select min(name) from ${contacts} where email = invitation.recipient_email)`;

export const isToContact: RawBuilder<boolean> = sql`exists (select from ${contacts} where email = invitation.recipient_email)`;

/**
 * The present address of whoever was asked, or null once they are no longer the organisation's contact. It differs from the request's
 * while a new address has not been taken for a successor's, but has moved nothing yet.
 */
export const presentAddress: RawBuilder<string | null> = sql`case
  when not invitation.to_contact or ${isToContact} then invitation.recipient_email
  else (select contact.email from ${contacts} join people.address_change as change on change.record_id = contact.id
    where change.former_email = invitation.recipient_email and change.email = contact.email order by change.at desc limit 1) end`;

/** Its links open while their recipient is the contact, and never onto a letter that the team added for another signatory. */
export const linksOpen: RawBuilder<boolean> = sql`((not invitation.to_contact or ${isToContact}) and coalesce((
  select added_by is null or email = invitation.recipient_email is true
  from label.letter join label.letter_signatory on letter_id = id
  where invitation_id = invitation.id order by version desc limit 1), true))`;

export type ReminderObstacle = 'NO_ADDRESS' | 'CONTACT_LEFT' | 'ORGANISATION_CLOSED' | 'NO_MAILINGS';

/** Where a reminder goes, or why none does. */
export type Recipient =
  | { readonly email: string; readonly obstacle: null }
  | { readonly email: null; readonly obstacle: ReminderObstacle };

interface RecipientRow {
  readonly id: string;
  readonly asked: string | null;
  readonly email: string | null;
  readonly actorId: string | null;
  readonly territoryId: string;
}

/** By invitation. The list, both reminders and the mail that waits all follow it. */
export async function readRecipients(
  ctx: Pick<Ctx, 'db' | 'now'>,
  invitationIds: readonly string[],
): Promise<Map<string, Recipient>> {
  const { rows } = await sql<RecipientRow>`
    select invitation.id, recipient_email as asked, ${presentAddress} as email, ${organisationId} as "actorId",
      candidature.organisation_id as "territoryId"
    from label.letter_invitation as invitation join label.candidature as candidature on candidature.id = candidature_id
    where invitation.id = any(${invitationIds}::uuid[])`.execute(ctx.db);
  const closed = await closedAmong(
    ctx,
    rows.flatMap((row) => row.actorId ?? []),
  );
  const recipients = new Map<string, Recipient>();
  for (const [territoryId, requests] of Map.groupBy(rows, (row) => row.territoryId)) {
    const territory = (await findScope(ctx, 'territory', territoryId)) ?? undefined;
    const barred = await unsubscribedAmong(
      { db: ctx.db, territory },
      requests.flatMap((row) => row.email ?? []),
    );
    const recipientOf = ({ asked, email, actorId }: RecipientRow): Recipient => {
      if (email === null) return { email, obstacle: asked === null ? 'NO_ADDRESS' : 'CONTACT_LEFT' };
      if (closed.has(actorId ?? '')) return { email: null, obstacle: 'ORGANISATION_CLOSED' };
      return barred.has(email) ? { email: null, obstacle: 'NO_MAILINGS' } : { email, obstacle: null };
    };
    for (const row of requests) recipients.set(row.id, recipientOf(row));
  }
  return recipients;
}

/** The addresses of the organisation's other contacts. */
export async function otherContacts({ db }: Pick<Ctx, 'db'>, invitationId: string): Promise<string[]> {
  const { rows } = await sql<{ email: string }>`
    select distinct contact.email from label.letter_invitation as invitation, lateral ${contacts}
    where invitation.id = ${invitationId} and contact.email <> coalesce(recipient_email, '') and exists (
      select from register.actor join label.candidature on candidature.organisation_id = actor.territory_id
      where actor.slug = invitation.actor_slug and candidature.id = invitation.candidature_id)
    order by 1`.execute(db);
  return rows.map((row) => row.email);
}
