import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { introductionRetention, readLink } from '#people/public.ts';
import { introductionLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { generalAddressees } from '#register/community/companies/people.rules.ts';
import { type Contact, readContacts } from '#register/community/contacts/queries.ts';
import { refusesAll } from '#register/community/shortlist-links/companies.queries.ts';
import { hasSender, type Introduction, isReachable, type Side, type WithSender } from './rules.ts';

/** The territory's introductions `i` that meet the condition. Those that wait for the team come first, then the latest. */
export async function introductionsWhere(ctx: Reader, which: RawBuilder<unknown>): Promise<Introduction[]> {
  const { rows } = await sql<Introduction>`
    select i.id, coalesce(i.request_id, i.id) as "requestId", i.at, i.state, i.held, i.answer, i.mission,
      i.closed_at is not null as "hasLapsed",
      case when i.email is not null then jsonb_build_object('name', i.name, 'email', i.email,
        'organisation', i.organisation, 'message', i.message, 'lang', i.lang) end as sender,
      i.is_from_team as "isFromTeam", i.confirmed_at is not null as "isConfirmed", i.asked_at is not null as "isAsked",
      i.contact_email as "contactEmail", i.visitor_outcome as "visitorOutcome", i.company_outcome as "companyOutcome",
      i.team_outcome as "teamOutcome", a.id as "actorId", a.slug, a.name as company, a.state = 'listed' as "isListed",
      a.visibility = 'public' as "isPublic", a.active_until is null as "isActive", ${refusesAll} as "refusesAll",
      jsonb_build_object('id', t.id, 'slug', t.slug, 'name', t.name, 'main', t.id = register.main_territory()) as territory
    from register.introduction as i join register.actor as a on a.id = register.survivor(i.actor_id)
    join people.organisation as t on t.id = i.territory_id
    where ${owned(ctx, 'i')} and (${which})
    order by i.state = 'waiting' desc, i.at desc, i.request_id, a.sort_name, i.id`.execute(ctx.db);
  return rows;
}

/** All that the team may read: not what a visitor has yet to confirm. */
export function readIntroductions(ctx: Reader): Promise<Introduction[]> {
  return introductionsWhere(ctx, sql`i.state <> 'unconfirmed'`);
}

export function introductionsById(ctx: Reader, ids: readonly string[]): Promise<Introduction[]> {
  return introductionsWhere(ctx, sql`i.id = any(${ids}::uuid[])`);
}

/** By company's name. */
export async function readRequest(ctx: Reader, requestId: string): Promise<WithSender[]> {
  const rows = await introductionsWhere(ctx, sql`i.request_id = ${requestId} or i.id = ${requestId}`);
  return rows.filter(hasSender).sort((a, b) => a.company.localeCompare(b.company));
}

/** Those that were sent to a company, or to a duplicate of it. */
export function introductionsSentTo(ctx: Reader, ids: readonly string[]): Promise<Introduction[]> {
  return introductionsWhere(ctx, sql`i.actor_id = any(${ids}::uuid[]) and i.state = 'forwarded'`);
}

export async function waitingIntroductions(ctx: Reader): Promise<WithSender[]> {
  return (await introductionsWhere(ctx, sql`i.state = 'waiting'`)).filter(hasSender);
}

/** An SQL value. */
export function waitingRequestCount(ctx: Reader): RawBuilder<number> {
  return sql`(select count(distinct coalesce(request_id, id))::int from register.introduction
    where state = 'waiting' and email is not null and ${owned(ctx)})`;
}

/** Every write takes it, so that limits count each other and an answer never crosses a withdrawal. Answers a reader in the transaction. */
export async function lockIntroductions(tx: Tx, { territory }: Pick<Ctx, 'territory'>): Promise<Reader> {
  await sql`select pg_advisory_xact_lock(hashtext('register.introduction'), hashtext(${found(territory).id}))`.execute(
    tx,
  );
  return { db: tx, territory };
}

export type Recipient = Contact & { readonly email: string };
export type Recipients = ReadonlyMap<string, readonly Recipient[]>;

/** By actor id, the contacts that have an address, the main one first. An organisation that left the directory has none. */
export async function recipientsOf(
  ctx: Reader,
  requests: readonly Pick<Introduction, 'actorId'>[],
): Promise<Recipients> {
  const contacts = await readContacts(
    ctx,
    requests.map((one) => one.actorId),
  );
  const reachable = contacts.filter((one): one is Recipient => one.isListed && one.email !== null);
  return Map.groupBy(reachable, (one) => one.actorId);
}

/** Whom a request would be sent to now. One that carries an unconfirmed address goes to a single contact. */
export function addresseesOf(
  row: Introduction,
  recipients: Recipients,
  contactId: string | null = null,
): readonly Recipient[] {
  if (row.refusesAll || (row.isConfirmed && !isReachable(row))) return [];
  const contacts = recipients.get(row.actorId) ?? [];
  if (contactId !== null) return contacts.filter((one) => one.id === contactId);
  return row.isConfirmed ? generalAddressees(contacts) : contacts.slice(0, 1);
}

interface LinkRow {
  readonly introduction_id: string;
  readonly side: Side;
  readonly email: string;
}

export interface OpenLink {
  readonly side: Side;
  /** Whom it was sent to. */
  readonly email: string;
  readonly row: Introduction;
}

/** Null for an unknown link, a request that was not confirmed in time, and somebody who is no longer the company's contact. */
export async function openLink(ctx: Ctx, secret: string): Promise<OpenLink | null> {
  const link = (await readLink<LinkRow>(ctx, introductionLinkKind, secret))?.row;
  const [row] = link ? await introductionsById(ctx, [link.introduction_id]) : [];
  if (!link || !row) return null;
  const { side, email } = link;
  if (side === 'company') {
    const contacts = (await recipientsOf(ctx, [row])).get(row.actorId) ?? [];
    return contacts.some((one) => one.email === email) ? { side, email, row } : null;
  }
  const isExpired = row.state === 'unconfirmed' && ctx.now() >= confirmationDeadline(row.at);
  return isExpired ? null : { side, email, row };
}

export function confirmationDeadline(at: Date): Date {
  return new Date(at.getTime() + introductionRetention.unconfirmedDays * 86_400_000);
}
