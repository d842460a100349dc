// A company was bought if it is another's subsidiary, or if a public exit says so.
import { type RawBuilder, sql } from 'kysely';
import { textList } from '#kit/db/parameters.ts';
import type { Reader } from '../core/territory.queries.ts';
import { readFacts } from '../figures/data/figures.queries.ts';
import type { Purchase } from './purchase.rules.ts';

/** A query with `at`, `date`, and either the `buyer_id` of a link or the `fact_id` of an exit. */
function purchasesOf(actorId: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`select entered_at as at, from_date as date, to_id as buyer_id, null::uuid as fact_id from register.standing_relation
    where from_id = ${actorId} and type = 'subsidiary_of' and until_date is null
    union all
    select entered_at, date, null, id from register.standing_company_fact
    where type = 'exit' and kind in ('acquisition', 'buyout') and not confidential and actor_id = any(${actorId} || array(
      select id from register.actor where survivor_id = ${actorId} and register.holder(id) = ${actorId}))`;
}

/** An SQL value: the `RecordedPurchase` that ends the need `n`, or null. A need that is entered afterwards stands. */
export const purchaseEndingNeed: RawBuilder<unknown> = sql`(case when n.kind = 'investors' then (
  select jsonb_build_object('at', p.at, 'date', p.date) from (${purchasesOf(sql`n.actor_id`)}) as p
  where p.at >= n.at order by p.at limit 1) end)`;

interface PurchaseRow extends Purchase {
  readonly id: string;
  readonly slug: string;
  readonly factId: string | null;
}

/** By slug, the latest purchase that anybody may read on this day. */
export async function publicPurchases(
  ctx: Reader,
  slugs: readonly string[],
  day: string,
): Promise<Map<string, Purchase>> {
  if (slugs.length === 0) return new Map();
  const { rows } = await sql<PurchaseRow>`
    select distinct on (a.slug) a.id, a.slug, p.date, p.fact_id as "factId", buyer.name as buyer,
      p.fact_id is null and not exists (select from journal.entry where subject = 'register/actor/' || a.id
        and event = 'purchase.recorded' offset 0) as "isLinkOnly"
    from register.actor as a cross join lateral (${purchasesOf(sql`a.id`)}) as p
    left join register.actor as buyer on buyer.id = p.buyer_id and buyer.state = 'listed' and buyer.visibility = 'public'
    where a.slug = any(${textList(slugs)}) and (p.fact_id is not null or buyer.id is not null)
      and (p.date is null or p.date collate "C" <= ${day}::text)
    order by a.slug, p.date desc nulls last, p.fact_id`.execute(ctx.db);
  const withExit = rows.filter((row) => row.factId !== null).map((row) => row.id);
  const facts = withExit.length > 0 ? await readFacts(ctx, 'public', withExit) : undefined;
  return new Map(
    rows.map(({ id, slug, factId, buyer, date, isLinkOnly }) => {
      const exit = facts
        ?.get(id)
        ?.exit.find((one) => [one, ...one.repeats].some((report) => report.id === factId));
      return [slug, { buyer: exit?.parties.map((one) => one.name).join(', ') || buyer, date, isLinkOnly }];
    }),
  );
}
