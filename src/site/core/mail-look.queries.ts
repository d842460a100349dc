import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { SenderLook } from '#people/public.ts';

type TerritoryLook = SenderLook & { readonly territoryId: string };

/**
 * The colour and logo of the territory of the message's author or office. A message in the site's name has the main territory's, if the site
 * bears that territory's name. Null for any other sender. Until the main territory has an identity, it has the instance's.
 */
export async function senderLookOf(
  { db }: Pick<Ctx, 'db'>,
  messageId: string,
): Promise<TerritoryLook | null> {
  const { rows } = await sql<TerritoryLook>`
    with sender as (
      select o.id from people.outbox_message as m left join people.mandate as held on held.id = m.mandate_id
      join people.organisation as o on o.id = coalesce(held.organisation_id, m.organisation_id)
      where m.id = ${messageId} and o.kind not in ('instance', 'company', 'applicant'))
    select territory.id as "territoryId", content ->> 'colour' as colour, content -> 'logo' ->> 'sha256' as logo,
      content ->> 'hidesName' is not distinct from 'true' as "hidesName"
    from people.organisation as territory
    cross join lateral (select territory.id in (select organisation_id from people.main_organisation)
      and not exists (select from site.settings where not runs @> '["territory"]') as is_root) as site
    left join lateral (select content from site.identity where territory_id = territory.id or territory_id is null and is_root
      order by territory_id nulls last limit 1) as own on true
    where territory.kind = 'territory' and case when exists (select from sender) then territory.id = (select id from sender)
      else is_root and people.site_name() in (territory.name, content ->> 'name') end`.execute(db);
  return rows[0] ?? null;
}
