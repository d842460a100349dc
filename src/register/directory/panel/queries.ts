// What the register holds of one organisation's past. Each statement starts from an index on the organisation.
import { sql } from 'kysely';
import { withFormerAddresses } from '#people/public.ts';
import { owned, type Reader, territoryOf } from '#register/actors/core/territory.queries.ts';
import type { ChangedCell } from '#register/actors/fields/change.rules.ts';
import { companiesWhere } from '#register/community/companies/company.queries.ts';
import type { AnswerState } from '#register/for-companies/survey/queries.ts';
import type { HistorySubject, SentCopy } from './history.rules.ts';

export type Profiles = Omit<HistorySubject, 'addresses'> & {
  readonly kind: string;
  readonly isActive: boolean;
  readonly activeUntil: string | null;
  readonly isTeamOnly: boolean;
};

export type Which = { readonly slug: string } | { readonly rank: number };

/** A listed organisation of the territory, or null. */
export async function findProfiles(ctx: Reader, which: Which): Promise<Profiles | null> {
  if ('slug' in which && !/^[a-z0-9-]+$/.test(which.slug)) return null;
  const named = 'slug' in which ? sql`a.slug = ${which.slug}` : sql`a.rank = ${which.rank}`;
  return (await companiesWhere(ctx, sql`${named} and ${owned(ctx, 'a')}`))[0] ?? null;
}

export async function hasMemberships(ctx: Reader): Promise<boolean> {
  const { rows } =
    await sql`select from register.membership where ${owned(ctx)} and deleted_at is null limit 1`.execute(
      ctx.db,
    );
  return rows.length > 0;
}

export interface SentMail {
  readonly at: Date;
  /** Null once the message is erased. */
  readonly subject: string | null;
  readonly recipients: readonly string[];
  readonly mandateId: string | null;
  readonly list: string | null;
  readonly view: string | null;
  readonly isReminder: boolean;
  readonly hasFailed: boolean;
  /** Without the erased ones. */
  readonly copies: readonly SentCopy[];
}

/**
 * The mail that was recorded for the organisation, and the team's mailings and event mail to its contacts' addresses. Other mail that a
 * colleague caused is left out: it could tell, for any address, that it is an expert's or an applicant's.
 */
export async function readSentMail(
  ctx: Reader,
  { ids, addresses }: HistorySubject,
  limit: number,
): Promise<SentMail[]> {
  const { rows } = await sql<SentMail>`
    select at, nullif(subject, '') as subject, array_remove(array_agg(distinct recipient), '') as recipients,
      mandate_id as "mandateId", list, view, is_reminder as "isReminder",
      bool_and(state = 'given_up') as "hasFailed",
      coalesce(jsonb_agg(distinct jsonb_build_object('recipient', recipient, 'at', coalesce(sent_at, at), 'text', people.whole_text(kept_text, mailing_id),
       
        'state', case state when 'sent' then 'sent' when 'given_up' then 'failed' else 'waiting' end))
        filter (where recipient <> ''), '[]') as copies
    from (
      select s.at, m.subject, m.recipient, m.state, m.sent_at, m.kept_text, m.mailing_id, s.mandate_id, s.list, s.is_reminder,
        (select name_fr from register.saved_view where id = s.view_id) as view
      from register.sent_mail as s join people.outbox_message as m on m.id = s.message_id
      where s.actor_id = any(${ids}::uuid[])
      union all
      select m.created_at, m.subject, m.recipient, m.state, m.sent_at, m.kept_text, m.mailing_id, m.mandate_id, null, false, null
      from people.outbox_message as m
      where m.erased_at is null and lower(m.recipient) = any(${withFormerAddresses(addresses, territoryOf(ctx))})
        and not exists (select from register.sent_mail where message_id = m.id)
        and (m.office_role = 'territory_lead' and m.organisation_id = ${territoryOf(ctx)}
          or m.bulk and (select organisation_id from people.mandate where id = m.mandate_id) = ${territoryOf(ctx)})
    ) as mail
    group by at, subject, mandate_id, list, view, is_reminder order by at desc limit ${limit}`.execute(
    ctx.db,
  );
  return rows;
}

/** The mail about the organisation that went to this address. */
export async function readMailTo(
  { db }: Reader,
  { ids }: HistorySubject,
  address: string,
  limit: number,
): Promise<{ at: Date; title: string; isSent: boolean }[]> {
  const { rows } = await sql<{ at: Date; title: string; isSent: boolean }>`
    select s.at, m.subject as title, m.state = 'sent' as "isSent" from register.sent_mail as s join people.outbox_message as m on m.id = s.message_id
    where s.actor_id = any(${ids}::uuid[]) and lower(m.recipient) = ${address} and m.state <> 'given_up'
    order by s.at desc limit ${limit}`.execute(db);
  return rows;
}

export interface ForwardedIntroduction {
  readonly at: Date;
  readonly name: string;
  readonly organisation: string | null;
}

export async function readIntroductionsOf(
  { db }: Reader,
  { ids }: HistorySubject,
  limit: number,
): Promise<ForwardedIntroduction[]> {
  const { rows } = await sql<ForwardedIntroduction>`
    select decided_at as at, name, organisation from register.introduction
    where actor_id = any(${ids}::uuid[]) and state = 'forwarded' and email is not null
    order by decided_at desc limit ${limit}`.execute(db);
  return rows;
}

export interface GivenAnswer {
  readonly id: string;
  readonly at: Date;
  readonly name: string | null;
  readonly state: AnswerState;
  readonly campaignId: string;
  readonly title: string;
}

export async function readAnswersOf(
  { db }: Reader,
  { ids }: HistorySubject,
  limit: number,
): Promise<GivenAnswer[]> {
  const { rows } = await sql<GivenAnswer>`
    select r.id, r.at, r.name, c.id as "campaignId", c.title,
      case when r.state = 'refused' or r.rank = max(r.rank) over (partition by c.id, r.state) then r.state else 'replaced' end as state
    from register.survey_invitation as i join register.survey_answer as r on r.invitation_id = i.id
    join register.campaign as c on c.id = i.campaign_id
    where i.actor_id = any(${ids}::uuid[]) order by r.at desc limit ${limit}`.execute(db);
  return rows;
}

export interface ActorChange {
  readonly at: Date;
  readonly mandateId: string;
  readonly cells: readonly ChangedCell[];
  readonly isUndone: boolean;
}

/** The changes that can still be undone, with their earlier values. */
export async function readChangesOf(
  { db }: Reader,
  { ids }: HistorySubject,
  limit: number,
): Promise<ActorChange[]> {
  const { rows } = await sql<ActorChange>`
    select c.at, c.mandate_id as "mandateId", own.cells, c.undone_at is not null as "isUndone"
    from register.actor_change as own join register.change as c on c.id = own.change_id
    -- Contacts, notes and memberships are shown as themselves.
    where own.actor_id = any(${ids}::uuid[]) and own.cells -> 0 -> 'recordId' is null order by c.rank desc limit ${limit}`.execute(
    db,
  );
  return rows;
}

export interface EnteredValues {
  readonly at: Date;
  readonly mandateId: string | null;
  readonly isImport: boolean;
  readonly keys: readonly string[];
}

/** The values that imports and decisions gave it, and those of changes that are too old to be undone. */
export async function readEnteredValues(
  { db }: Reader,
  { ids }: HistorySubject,
  limit: number,
): Promise<EnteredValues[]> {
  const { rows } = await sql<EnteredValues>`
    select entered_at as at, mandate_id as "mandateId", import_id is not null as "isImport", array_agg(distinct field) as keys
    from register.field_value
    where actor_id = any(${ids}::uuid[]) and (mandate_id is not null or import_id is not null)
      and (import_id is not null or entered_at not in (
        select unnest(array[c.at, coalesce(c.undone_at, c.at)]) from register.actor_change as own
        join register.change as c on c.id = own.change_id where own.actor_id = any(${ids}::uuid[])))
    group by entered_at, mandate_id, import_id order by entered_at desc limit ${limit}`.execute(db);
  return rows;
}

/** By mandate, the names of those who acted for the territory. Nobody else is named. */
export async function teamNames(ctx: Reader, mandateIds: readonly string[]): Promise<Map<string, string>> {
  if (mandateIds.length === 0) return new Map();
  const { rows } = await sql<{ id: string; name: string }>`
    select m.id, p.name from people.mandate as m join people.person as p on p.id = m.person_id
    where m.id = any(${mandateIds}::uuid[]) and m.organisation_id = ${territoryOf(ctx)}`.execute(ctx.db);
  return new Map(rows.map((row) => [row.id, row.name]));
}
