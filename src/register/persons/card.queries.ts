import { sql } from 'kysely';
import type { Cents } from '#kit/base/money.ts';
import { withFormerAddresses } from '#people/public.ts';
import { type Contact, readContacts } from '../contacts/queries.ts';
import { owned, type Reader, territoryOf } from '../core/territory.queries.ts';
import type { SentCopy } from '../panel/history.rules.ts';

export async function contactsById(ctx: Reader, ids: readonly string[]): Promise<Contact[]> {
  const { rows } = await sql<{ id: string }>`
    select register.survivor(actor_id) as id from register.contact where id = any(${ids}::uuid[])`.execute(
    ctx.db,
  );
  const contacts = await readContacts(
    ctx,
    rows.map((row) => row.id),
  );
  return contacts.filter((one) => ids.includes(one.id));
}

export interface PersonDues {
  readonly id: string;
  readonly year: number;
  readonly member: string | null;
  readonly cents: Cents | null;
  readonly paid: boolean;
  readonly partPaidCents: Cents | null;
}

/** These memberships, and those of these organisations. */
export async function readDues(
  ctx: Reader,
  ids: readonly string[],
  actorIds: readonly string[],
): Promise<PersonDues[]> {
  const { rows } = await sql<PersonDues>`
    select m.id, year, coalesce(a.name, m.organisation, m.name) as member, dues_cents as cents, paid,
      part_paid_cents as "partPaidCents"
    from register.membership as m left join register.actor as a on a.id = m.actor_id
    where ${owned(ctx, 'm')} and m.deleted_at is null and (m.id = any(${ids}::uuid[]) or m.actor_id = any(${actorIds}::uuid[]))
    order by year desc, m.id`.execute(ctx.db);
  return rows;
}

export interface PersonMail extends Omit<SentCopy, 'at'> {
  readonly subject: string;
  readonly at: Date;
}

const mailShownMax = 50;

/** The team's own mail, as in a company's history. Other mail could tell that the address is an expert's or an applicant's. */
export async function readPersonMail(ctx: Reader, email: string): Promise<PersonMail[]> {
  const { rows } = await sql<PersonMail>`
    select subject, recipient, coalesce(sent_at, created_at) as at, kept_text as text,
      case state when 'sent' then 'sent' when 'given_up' then 'failed' else 'waiting' end as state
    from people.outbox_message as m where erased_at is null and lower(recipient) = any(${withFormerAddresses([email], territoryOf(ctx))})
      and (office_role = 'territory_lead' and organisation_id = ${territoryOf(ctx)} or (bulk or kept_text is not null)
        and (select organisation_id from people.mandate where id = m.mandate_id) = ${territoryOf(ctx)})
    order by created_at desc, id desc limit ${mailShownMax}`.execute(ctx.db);
  return rows;
}
