import { type RawBuilder, sql } from 'kysely';
import { readIds } from '#kit/db/read-ids.ts';
import { selectFields } from '#kit/fields/sql.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { correctedHash } from './corrected.rules.ts';
import { type ContactValues, contactFields } from './fields.rules.ts';

/** A row with the profile that shows it, after merges. */
interface OnProfile {
  readonly id: string;
  readonly actorId: string;
  readonly slug: string;
  readonly actorName: string;
}

export interface Contact extends ContactValues, OnProfile {
  readonly isListed: boolean;
  /** Gets the mail about dues. */
  readonly billing: boolean;
}

export interface Note extends OnProfile {
  readonly notedOn: string;
  readonly body: string;
  readonly contactId: string | null;
  readonly mandateId: string;
  /** Set for a follow-up. */
  readonly dueOn: string | null;
  /** A person, who may have left the team since. */
  readonly ownerId: string | null;
  readonly doneOn: string | null;
}

type Actors = readonly string[] | 'all';

const profile = sql`r.id, a.id as "actorId", a.slug, a.name as "actorName"`;

/** A note is hidden while the contact that it is about is deleted. */
export const contactIsKept: RawBuilder<unknown> = sql`not exists (select from register.contact as c where c.id = r.contact_id and c.deleted_at is not null)`;

function onProfiles(ctx: Reader, actorIds: Actors): RawBuilder<unknown> {
  const wanted =
    actorIds === 'all'
      ? sql`true`
      : sql`r.actor_id = any(${actorIds}::uuid[] || array(select id from register.actor where survivor_id = any(${actorIds}::uuid[])))`;
  return sql`join register.actor as origin on origin.id = r.actor_id
    join register.actor as a on a.id = coalesce(origin.survivor_id, origin.id) where ${owned(ctx, 'a')} and ${wanted}`;
}

const { main, ...storedAsShown } = contactFields;

/** By organisation, its main contact first. Where merged profiles each had one, that of the profile kept is the main one. */
export async function readContacts(ctx: Reader, actorIds: Actors): Promise<Contact[]> {
  const { rows } = await sql<Contact>`
    select ${profile}, ${selectFields(storedAsShown, 'r')}, a.state = 'listed' as "isListed", r.billing,
      r.main and row_number() over (partition by a.id order by r.main desc, r.actor_id = a.id desc, r.id) = 1 as main
    from register.contact as r ${onProfiles(ctx, actorIds)} and r.deleted_at is null
    order by a.sort_name, a.id, main desc, r.name, r.id`.execute(ctx.db);
  return rows;
}

/** The ids of the contacts that a person last wrote, rather than an import. */
export async function editedContacts(ctx: Reader, actorIds: Actors): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`
    select r.id from register.contact as r ${onProfiles(ctx, actorIds)} and r.edited and r.deleted_at is null`.execute(
    ctx.db,
  );
  return new Set(rows.map((row) => row.id));
}

/** By contact, the `correctedHash` of each address that somebody replaced or cleared. */
export async function correctedAddresses(ctx: Reader, actorIds: Actors): Promise<Map<string, string[]>> {
  const { rows } = await sql<{ id: string; hashes: string[] }>`
    select r.id, r.corrected_hashes as hashes from register.contact as r ${onProfiles(ctx, actorIds)}
      and r.corrected_hashes is not null`.execute(ctx.db);
  return new Map(rows.map((row) => [row.id, row.hashes]));
}

/** By organisation, latest first. */
export async function readNotes(ctx: Reader, actorIds: Actors): Promise<Note[]> {
  const { rows } = await sql<Note>`
    select ${profile}, r.noted_on::text as "notedOn", r.body, r.contact_id as "contactId", r.mandate_id as "mandateId",
      r.due_on::text as "dueOn", r.owner_id as "ownerId", r.done_on::text as "doneOn"
    from register.note as r ${onProfiles(ctx, actorIds)} and r.deleted_at is null and ${contactIsKept}
    order by a.sort_name, a.id, r.noted_on desc, r.id desc`.execute(ctx.db);
  return rows;
}

/** The organisations that have had a note, in the order of `readNotes`. */
export function notedActorIds(ctx: Reader): Promise<string[]> {
  return readIds(
    ctx.db,
    sql`select a.id from register.note as r ${onProfiles(ctx, 'all')} group by a.id order by a.sort_name, a.id`,
  );
}

export interface DeletedRow extends OnProfile {
  readonly kind: 'contact' | 'note';
  /** A contact's name, or a note's text. */
  readonly text: string;
  readonly deletionId: string;
  readonly deletedAt: Date;
}

/** Latest first. */
export async function readDeleted(ctx: Reader): Promise<DeletedRow[]> {
  const deletion = sql`r.deletion_id as "deletionId", r.deleted_at as "deletedAt"`;
  const { rows } = await sql<DeletedRow>`
    select ${profile}, 'contact' as kind, coalesce(r.name, r.email, r.phone) as text, ${deletion}
    from register.contact as r ${onProfiles(ctx, 'all')} and r.deleted_at is not null
    union all select ${profile}, 'note', r.body, ${deletion}
    from register.note as r ${onProfiles(ctx, 'all')} and r.deleted_at is not null and ${contactIsKept}
    order by "deletedAt" desc, id`.execute(ctx.db);
  return rows;
}

export function contactName({ name, email, phone }: ContactValues): string {
  return name ?? email ?? phone ?? '';
}

/** Whether one of this organisation's contacts had the address, and is now in the bin or has another. */
export async function wasContactAddress(ctx: Reader, actorId: string, email: string): Promise<boolean> {
  const corrected = await correctedAddresses(ctx, [actorId]);
  if ([...corrected].some(([id, hashes]) => hashes.includes(correctedHash(id, email)))) return true;
  return (await removedAddresses(ctx, [actorId])).get(actorId)?.includes(email) ?? false;
}

/** By organisation, the addresses of its contacts in the bin, and those that its contacts have moved from. */
export async function removedAddresses(ctx: Reader, actorIds: Actors): Promise<Map<string, string[]>> {
  const { rows } = await sql<{ id: string; emails: string[] }>`
    with own as (select a.id, r.email, r.deleted_at from register.contact as r ${onProfiles(ctx, actorIds)})
    select id, array_agg(email) as emails from (
      select id, email from own where deleted_at is not null and email is not null
      union select own.id, former.former_email from own join people.former_address as former using (email)
    ) as removed group by id`.execute(ctx.db);
  return new Map(rows.map((row) => [row.id, row.emails]));
}
