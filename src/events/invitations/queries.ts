import { sql } from 'kysely';
import { dropReasons, hasSecret, neverArrives, unsubscribedAmong } from '#people/public.ts';
import type { Reader } from '../core/queries.ts';
import { eventInvitationLinkKind } from './link-kind.rules.ts';
import type { Guest, Invitee } from './rules.ts';

type Db = Pick<Reader, 'db'>;

/** The address's active registration, or else its cancelled one. */
const registrationState = sql`(select state from events.registration as r
  where r.event_id = i.event_id and r.email = i.email and r.state <> 'removed' order by r.state = 'cancelled' limit 1)`;

const columns = sql`i.id, i.email, i.name, i.organisation, i.at, coalesce(${registrationState},
  (select 'failed' from people.outbox_message as m where m.id = i.message_id and ${neverArrives}), 'none') as answer`;

const wasDropped = sql`exists (select from people.outbox_message
  where id = message_id and failure = any(${dropReasons}::text[]))`;

/** One row for each address. The caller has read the event in its own territory. */
export async function readInvitees({ db }: Db, eventId: string): Promise<Invitee[]> {
  const { rows } = await sql<Invitee>`select ${columns}
    from (select distinct on (email) * from events.invitation where event_id = ${eventId} and not ${wasDropped}
      order by email, at desc, id desc) as i
    order by lower(coalesce(i.name, i.email))`.execute(db);
  return rows;
}

export async function findInvitation(
  { db }: Db,
  token: string,
): Promise<(Invitee & { readonly eventId: string }) | null> {
  const { rows } = await sql<Invitee & { eventId: string }>`select ${columns}, i.event_id as "eventId"
    from events.invitation as i where ${hasSecret(eventInvitationLinkKind, token, 'i')}`.execute(db);
  return rows[0] ?? null;
}

/** Without those who have registered, cancelled or unsubscribed. */
export async function readGuests(ctx: Db, eventId: string): Promise<Guest[]> {
  const { rows } = await sql<Guest>`
    select distinct on (i.email) i.email, i.name, i.organisation, i.at, coalesce(i.lang, 'fr') as lang, m.company_id as "companyId",
      bool_or(m.state in ('sent', 'sending') or m.failure is not distinct from 'unconfirmed') over address as "wasMailed",
      bool_or(m.state = 'waiting') over address as "hasMailWaiting"
    from events.invitation as i join people.outbox_message as m on m.id = i.message_id
    where i.event_id = ${eventId} and ${registrationState} is null
    window address as (partition by i.email) order by i.email, i.at desc, i.id desc`.execute(ctx.db);
  const refusing = await unsubscribedAmong(
    ctx,
    rows.map((row) => row.email),
  );
  return rows.filter((row) => !refusing.has(row.email));
}
