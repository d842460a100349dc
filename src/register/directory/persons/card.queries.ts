import { sql } from 'kysely';
import { withFormerAddresses } from '#people/public.ts';
import { type Reader, territoryOf } from '#register/actors/core/territory.queries.ts';
import { type Contact, readContacts } from '#register/community/contacts/queries.ts';
import { membershipsById, readMemberships } from '#register/community/memberships/queries.ts';
import type { Membership } from '#register/community/memberships/rules.ts';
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

/** These memberships, and those of these organisations. */
export async function readDues(
  ctx: Reader,
  ids: readonly string[],
  actorIds: readonly string[],
): Promise<Membership[]> {
  const rows = [...(await membershipsById(ctx, ids)), ...(await readMemberships(ctx, actorIds))];
  return [...new Map(rows.map((row) => [row.id, row])).values()].sort((a, b) => b.year - a.year);
}

export interface PersonMail extends Omit<SentCopy, 'at'> {
  readonly subject: string;
  readonly at: Date;
}

const mailShownMax = 50;

/** The team's own mail, as in a company's history. Other mail could tell that the address is an expert's or an applicant's. */
export async function readPersonMail(ctx: Reader, email: string): Promise<PersonMail[]> {
  const { rows } = await sql<PersonMail>`
    select subject, recipient, coalesce(sent_at, created_at) as at, people.whole_text(kept_text, mailing_id) as text,
      case state when 'sent' then 'sent' when 'given_up' then 'failed' else 'waiting' end as state
    from people.outbox_message as m where erased_at is null and lower(recipient) = any(${withFormerAddresses([email], territoryOf(ctx))})
      and (office_role = 'territory_lead' and organisation_id = ${territoryOf(ctx)} or (bulk or kept_text is not null)
        and (select organisation_id from people.mandate where id = m.mandate_id) = ${territoryOf(ctx)})
    order by created_at desc, id desc limit ${mailShownMax}`.execute(ctx.db);
  return rows;
}
