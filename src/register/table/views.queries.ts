import { sql } from 'kysely';
import { owned, type Reader } from '../core/territory.queries.ts';

export interface TableView {
  readonly id: string;
  readonly name: string;
  /** Its filters, order and columns, as in an address. */
  readonly query: string;
}

/** The team's views of the table, in the order in which they were saved. */
export async function tableViews(ctx: Reader): Promise<TableView[]> {
  const { rows } = await sql<TableView>`select id, name_fr as name, query from register.saved_view
    where picture = 'table' and ${owned(ctx)} and id not in (select view_id from register.saved_view_withdrawal)
    order by saved_at, id`.execute(ctx.db);
  return rows;
}
