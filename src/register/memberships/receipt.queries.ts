import { sql } from 'kysely';
import type { NumberSeries } from '#kit/context/declaration-shape.ts';
import type { ReadDb } from '#kit/db/database.ts';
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
