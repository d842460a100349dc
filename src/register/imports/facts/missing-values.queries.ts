// What a file of facts may add to the profiles of listed companies: only what they lack.
import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';

/** Of a file or of a profile. A profile that has one field of a group gets none of the others. */
const groups: readonly (readonly string[])[] = [
  ['commune', 'postcode', 'department', 'address', 'city', 'country'],
  ['summary_fr', 'summary_en'],
  ['website'],
  ['domains'],
  ['active_from'],
];

export interface FilledProfile {
  readonly slug: string;
  readonly fields: readonly string[];
}

/** By id. A value that somebody removed counts as filled, so that a file does not bring it back. */
export async function filledProfiles(
  db: ReadDb,
  ids: readonly string[],
): Promise<Map<string, FilledProfile>> {
  if (ids.length === 0) return new Map();
  const { rows } = await sql<FilledProfile & { id: string }>`
    select s.id, s.slug, array_agg(distinct v.field::text) as fields
    from register.actor as a join register.actor as s on s.id = coalesce(a.survivor_id, a.id)
    join register.field_value as v on v.actor_id = a.id
    where (${among('a.id', ids)} or ${among('a.survivor_id', ids)})
      and not exists (select from register.value_withdrawal as w where w.value_id = v.id and w.import_id is not null)
    group by s.id`.execute(db);
  return new Map(rows.map((row) => [row.id, row]));
}

/** The row's name and the cells that the profile lacks. Null if it has none of those. */
export function missingCells(
  cells: readonly string[],
  columns: readonly MappedColumn[],
  { fields }: FilledProfile,
): string[] | null {
  const missing = groups.filter((group) => !group.some((field) => fields.includes(field))).flat();
  const kept = columns.map(({ field, index }) => (missing.includes(field ?? '') ? (cells[index] ?? '') : ''));
  if (!kept.some(Boolean)) return null;
  return kept.map((cell, index) => (columns[index]?.field === 'name' ? (cells[index] ?? '') : cell));
}
