// What earlier imports wrote, to tell a value that somebody typed or accepted since.
import { sql } from 'kysely';
import { among, idArray } from '#kit/db/parameters.ts';
import type { CellValue } from '#kit/fields/field.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';

/** By actor, the last value that a list gave to each cell. An actor that no import named is absent. */
export type ImportedValues = ReadonlyMap<string, ReadonlyMap<string, CellValue>>;

/** The edits of an export that came back are the team's own, like those typed in its table. */
export async function importedValues(ctx: Reader, actorIds: readonly string[]): Promise<ImportedValues> {
  const values = new Map<string, Map<string, CellValue>>();
  if (actorIds.length === 0) return values;
  const { rows } = await sql<{ actor: string; cells: [string | null, CellValue][] | null }>`
    select coalesce(a.survivor_id, a.id) as actor, (
      select jsonb_agg(case when remark ->> 'code' = 'OWN_VALUE'
        then jsonb_build_array(coalesce(i.columns -> (remark #>> '{own,column}')::int #>> '{own,key}', 'kind'), remark #> '{own,value}')
        else jsonb_build_array(remark #> '{edit,key}', remark #> '{edit,value}') end)
      from jsonb_array_elements(r.remarks) as remark
      where remark ->> 'code' = 'OWN_VALUE' or (remark ->> 'code' = 'CELL_EDITED' and not i.columns @> '[{"field": "slug"}]')
    ) as cells
    from register.import_row as r join register.import as i on i.id = r.import_id and i.state = 'applied'
    join register.actor as a on a.id = r.actor_id
    where r.actor_id = any(array(
      select unnest(${idArray(actorIds)}) union all select id from register.actor where ${among('survivor_id', actorIds)}))
    order by i.applied_at, i.number, r.line`.execute(ctx.db);
  for (const { actor, cells } of rows) {
    const own = values.get(actor) ?? new Map<string, CellValue>();
    values.set(actor, own);
    for (const [key, value] of cells ?? []) own.set(key ?? '', value);
  }
  return values;
}
