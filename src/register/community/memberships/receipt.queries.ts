import { sql } from 'kysely';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import type { NumberSeries } from '#kit/context/declaration-shape.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { letterheadOf } from '#people/public.ts';
import { membershipsCovered, type Receipt } from './receipt.rules.ts';
import type { Membership } from './rules.ts';

/** Oldest first: those of these memberships, and the other receipts of their organisations. */
export async function readReceipts(db: ReadDb, memberships: readonly Membership[]): Promise<Receipt[]> {
  if (memberships.length === 0) return [];
  const ids = sql`(select unnest(${memberships.flatMap(membershipsCovered)}::uuid[]))`;
  const actors = sql`(select unnest(${memberships.flatMap((one) => one.actorId ?? [])}::uuid[]))`;
  const { rows } = await sql<Receipt>`
    select r.territory_id as "territoryId", r.number, membership_id as "membershipId", to_jsonb(also_for) as "alsoFor",
      coalesce(a.survivor_id, a.id) as "actorId", later.number as "replacedBy", replaces,
      year, cents, document, r.at, payment,
      not exists (select from register.membership as m where m.id = membership_id and m.deleted_at is null
        and register.survivor(m.actor_id) = coalesce(a.survivor_id, a.id)) as "hasLostMembership"
    from register.dues_receipt as r join register.actor as a on a.id = r.actor_id
    left join (select territory_id, cancelled::int, min(number) as number
      from register.dues_receipt, jsonb_array_elements_text(replaces) as cancelled
      group by 1, 2) as later on later.territory_id = r.territory_id and later.cancelled = r.number
    where membership_id in ${ids} or coalesce(a.survivor_id, a.id) in ${actors} or also_for <> '{}' and also_for && array${ids}
    order by r.number`.execute(db);
  return rows;
}

export const receiptSeries: NumberSeries = {
  name: 'receipt',
  label: { fr: 'Dernier reçu de cotisation', en: 'Last receipt for dues' },
  owners: `select id, name, array(select max(number)::text from register.dues_receipt where territory_id = o.id)
    from people.organisation as o where kind = 'territory'`,
};

/** It has its stored text, in French, and the letterhead of its day. */
export const duesReceipt: IssuedKind = {
  name: 'register.dues-receipt',
  issued: `select territory_id || '/' || number, '', at from register.dues_receipt`,
  formats: ['pdf'],
  hasOwnLanguage: true,
  describe: async (ctx, { record }) => {
    const [territoryId = '', number] = record.split('/');
    const { rows } = await sql<
      Pick<Receipt, 'document' | 'at'>
    >`select document, at from register.dues_receipt
      where territory_id = ${territoryId} and number = ${Number(number)}`.execute(ctx.db);
    const [receipt] = rows;
    if (!receipt) return null;
    const { document, at } = receipt;
    return { document: { ...JSON.parse(document), at }, head: await letterheadOf(ctx, territoryId, at) };
  },
};
