import { sql } from 'kysely';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import type { NumberSeries } from '#kit/context/declaration-shape.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { letterheadOf } from '#people/public.ts';
import type { Receipt } from './receipt.rules.ts';

/** Oldest first. */
export async function readReceipts(db: ReadDb, membershipIds: readonly string[]): Promise<Receipt[]> {
  const { rows } =
    await sql<Receipt>`select territory_id as "territoryId", number, membership_id as "membershipId",
      register.survivor(actor_id) as "actorId", year, cents, document, at, payment
    from register.dues_receipt where membership_id = any(${membershipIds}::uuid[]) order by number`.execute(
      db,
    );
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
