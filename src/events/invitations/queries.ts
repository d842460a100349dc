import { sql } from 'kysely';
import { hasSecret } from '#people/public.ts';
import type { Reader } from '../core/queries.ts';
import { eventInvitationLinkKind } from './link-kind.rules.ts';
import type { Invitee } from './rules.ts';

type Db = Pick<Reader, 'db'>;

/** The address's active registration, or else its cancelled one. */
const registrationState = sql`(select state from events.registration as r
  where r.event_id = i.event_id and r.email = i.email and r.state <> 'removed' order by r.state = 'cancelled' limit 1)`;

const columns = sql`i.id, i.email, i.name, i.organisation, i.at, coalesce(${registrationState},
  (select 'failed' from people.outbox_message where id = i.message_id and state = 'given_up'), 'none') as answer`;

/** One row for each address. The caller has read the event in its own territory. */
export async function readInvitees({ db }: Db, eventId: string): Promise<Invitee[]> {
  const { rows } = await sql<Invitee>`select ${columns}
    from (select distinct on (email) * from events.invitation where event_id = ${eventId} order by email, at desc, id desc) as i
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
