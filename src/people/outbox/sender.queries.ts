import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { inForceOn } from '../core/in-force.queries.ts';

/**
 * Where replies to a message go, as things stand when it leaves: its author; else the address in the letterhead of its office,
 * or the longest-serving holder of that office; else an administrator. Null for a message that the site sends by itself.
 */
export async function replyAddressOf(
  ctx: Pick<Ctx, 'db' | 'now'>,
  messageId: string,
): Promise<string | null> {
  const holders = sql`from people.mandate as mandate join people.person as holder on holder.id = mandate.person_id
    where holder.email is not null and ${inForceOn(civilDay(ctx.now()))}`;
  const first = sql`order by holder.standing = 'fictitious', mandate.starts_on, mandate.id limit 1`;
  const { rows } = await sql<{ address: string | null }>`
    with message as (
      select m.reply_to, author.email, coalesce(held.role, m.office_role) as role,
        coalesce(held.organisation_id, m.organisation_id) as organisation_id
      from people.outbox_message as m
      left join people.mandate as held on held.id = m.mandate_id
      left join people.person as author on author.id = held.person_id
      where m.id = ${messageId})
    select coalesce(reply_to, email, case when role is not null then coalesce(
      (select substring(content ->> 'contact' from '[[:alnum:]._%+-]+@[[:alnum:].-]+[.][[:alpha:]]+')
        from people.letterhead where organisation_id = message.organisation_id order by seq desc limit 1),
      (select holder.email ${holders} and mandate.role = message.role
        and mandate.organisation_id = coalesce(message.organisation_id, mandate.organisation_id) ${first}),
      (select holder.email ${holders} and mandate.role = 'administrator' ${first})) end) as address
    from message`.execute(ctx.db);
  return rows[0]?.address ?? null;
}

/** Whom a message is from: the organisation of its author or office, or the site when that is a company, an applicant or nobody. */
export async function senderNameOf({ db }: Pick<Ctx, 'db'>, messageId: string): Promise<string> {
  const { rows } = await sql<{ name: string }>`select coalesce((
      select o.name from people.outbox_message as m left join people.mandate as held on held.id = m.mandate_id
      join people.organisation as o on o.id = coalesce(held.organisation_id, m.organisation_id)
      where m.id = ${messageId} and o.kind not in ('instance', 'company', 'applicant')), people.site_name()) as name`.execute(
    db,
  );
  return rows[0]?.name ?? '';
}
