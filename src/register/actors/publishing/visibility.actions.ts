import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';

const batchSize = 5_000;

/** Makes these figures confidential or public. `entered` are those that this transaction added, which nobody has seen. */
export async function storeFigureVisibility(
  tx: Tx,
  figureIds: readonly string[],
  confidential: boolean,
  { mandateId, at }: { readonly mandateId: string | null; readonly at: Date },
  entered: ReadonlySet<string> = new Set(),
): Promise<void> {
  for (let from = 0; from < figureIds.length; from += batchSize) {
    const rows = figureIds
      .slice(from, from + batchSize)
      .map((figure) => ({ id: newId(at), figure, entered: entered.has(figure) }));
    await sql`insert into register.figure_visibility (id, figure_id, actor_id, confidential, at, mandate_id, at_entry)
      select one.id, one.figure, (select actor_id from register.actor_figure where id = one.figure), ${confidential}::boolean,
        ${at}::timestamptz, ${mandateId}::uuid, one.entered
      from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as one (id uuid, figure uuid, entered boolean)`.execute(
      tx,
    );
  }
}
