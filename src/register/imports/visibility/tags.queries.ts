// The private columns of tags that a public list fills, and those of them that it may make public.
import { sql } from 'kysely';
import { type Reader, territoryOf } from '#register/actors/core/territory.queries.ts';
import type { OwnColumn } from '#register/actors/fields/field.rules.ts';
import { ownColumns } from '#register/actors/fields/queries.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { holdsTags } from '#register/actors/model/tags.rules.ts';
import type { ImportNow } from '../queries.ts';
import { citesPublicSource } from './rules.ts';

export interface PrivateTags {
  /** Of the file's column. */
  readonly index: number;
  readonly column: OwnColumn;
  readonly mayBePublic: boolean;
}

interface ReadSheet {
  readonly sheet: string;
  readonly columns: readonly Pick<MappedColumn, 'index' | 'own'>[];
}

/**
 * Whether every value and choice of a column came from this column of this very file, and the team never chose to keep it private.
 * The values that the file replaced count too, since an undo would bring them back.
 */
async function holdsOnlyFile(
  ctx: Reader,
  one: ImportNow,
  sheet: string,
  index: number,
  column: OwnColumn,
): Promise<boolean> {
  const { rows } = await sql<{ isOnly: boolean }>`
    with filling as (
      select i.id, i.state, c, i.file_sha256 = ${one.fileSha256} and i.sheet = ${sheet} and (c ->> 'index')::int = ${index} as is_same
      from register.import as i, jsonb_array_elements(i.columns) as c
      where i.organisation_id = ${territoryOf(ctx)} and i.state in ('applied', 'undone') and c #>> '{own,key}' = ${column.key}
    ), brought as (
      select r.actor_id, m #> '{own,value}' as value, m #> '{own,before}' as before, f.state
      from filling as f join register.import_row as r on r.import_id = f.id, jsonb_array_elements(r.remarks) as m
      where f.is_same and (m #>> '{own,column}')::int = ${index}
    )
    select exists (select from filling where is_same)
      and not exists (select from filling as f where c #> '{own,isPublic}' = 'true'
        or (state = 'applied' and c #> '{own,becomesPublic}' = 'true')
        or (select choices #>> '{answers,tags}' from register.import_choice where import_id = f.id order by rank desc limit 1) = 'team')
      and not exists (
        select v.actor_id, v.value from register.own_value as v join register.actor as a on a.id = v.actor_id
          where v.field = ${column.key} and a.territory_id = ${territoryOf(ctx)} and v.value <> 'null'
        union select actor_id, before from brought where state = 'applied' and before <> 'null'
        except select actor_id, value from brought)
      and not exists (
        select unnest(${column.choices.flatMap(({ name, removed }) => (removed ? [] : [name]))}::text[])
        except select trim(v.value ->> 'text') from filling, jsonb_each(c -> 'values') as v where is_same) as "isOnly"`.execute(
    ctx.db,
  );
  return rows[0]?.isOnly ?? false;
}

/** The existing private columns of tags that a list fills. None unless it cites a public source. */
export async function privateTags(
  ctx: Reader,
  one: ImportNow,
  { sheet, columns }: ReadSheet,
): Promise<PrivateTags[]> {
  if (!citesPublicSource(one.source) || !columns.some(({ own }) => own?.key)) return [];
  const found: PrivateTags[] = [];
  for (const column of await ownColumns(ctx)) {
    const index = columns.find(({ own }) => own?.key === column.key)?.index;
    if (index === undefined || column.public || column.removed || !holdsTags(column.label.fr, column.type))
      continue;
    found.push({ index, column, mayBePublic: await holdsOnlyFile(ctx, one, sheet, index, column) });
  }
  return found;
}
