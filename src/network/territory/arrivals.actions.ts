import type { JournalEvent } from '#journal/record.ts';
import type { Tx } from '#kit/db/database.ts';
import { storeDecisions } from './applications.actions.ts';
import type { Office } from './rules.ts';

/** Updates the territory's own records after each good reading of its office, changed or not. */
export async function storeArrivals(
  tx: Tx,
  office: Pick<Office, 'territoryId' | 'url' | 'content' | 'readAt'>,
): Promise<JournalEvent[]> {
  return [...(await storeDecisions(tx, office))];
}
