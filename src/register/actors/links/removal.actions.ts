// Removes links, and enters them again for an undo.
import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { among, idArray } from '#kit/db/parameters.ts';
import { type LinksOrigin, type NewLink, storeLinks } from './store.actions.ts';

type Author = Omit<LinksOrigin, 'importId'>;

/** Also removes the same links of merged profiles, which would be shown in their place. Answers the ids of those that stood. */
export async function removeLinks(
  tx: Tx,
  ids: readonly string[],
  { mandateId, at }: Author,
): Promise<string[]> {
  if (ids.length === 0) return [];
  const { rows } = await sql<{
    id: string;
  }>`insert into register.relation_withdrawal (relation_id, at, mandate_id)
    select id, ${at}::timestamptz, ${mandateId}::uuid from (select unnest(${idArray(ids)}) as id
      union select relation_id from register.moved_link where ${among('said_by', ids)}) as removed
    on conflict do nothing returning relation_id as id`.execute(tx);
  return rows.map(({ id }) => id);
}

/** Copies withdrawn links with their dates, source and import, unless they stand again or that import was undone. */
export async function restoreLinks(tx: Tx, ids: readonly string[], { mandateId, at }: Author): Promise<void> {
  if (ids.length === 0) return;
  const { rows } = await sql<NewLink & Pick<LinksOrigin, 'importId'>>`
    select distinct on (from_id, to_id, type, from_date) from_id as "fromId", to_id as "toId", type, from_date as "fromDate",
      until_date as "untilDate", source_id as "sourceId", mark, line, import_id as "importId"
    from register.relation as r where ${among('id', ids)}
      and (select state from register.import where id = r.import_id) is distinct from 'undone'
      and not exists (select from register.entered_relation as e
        where (e.from_id, e.to_id, e.type) = (r.from_id, r.to_id, r.type) and e.from_date is not distinct from r.from_date)
    order by from_id, to_id, type, from_date, turn desc`.execute(tx);
  for (const [importId, links] of Map.groupBy(rows, (row) => row.importId))
    await storeLinks(tx, links, { importId, mandateId, at });
}
