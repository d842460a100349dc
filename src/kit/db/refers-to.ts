import { type RawBuilder, sql } from 'kysely';

export interface ColumnPath {
  readonly column: string;
  /** When `column` points to another table instead: that table (or a query), its key, and its column that holds the value. */
  readonly through?: readonly [table: string, key: string, column: string];
}

/** SQL condition on the column's table: the row refers to one of these keys, which are in lower case. */
export function refersTo({ column, through }: ColumnPath, keys: readonly string[]): RawBuilder<boolean> {
  const holds = (name: string): RawBuilder<boolean> =>
    sql<boolean>`lower(${sql.ref(name)}::text) in (select jsonb_array_elements_text(${JSON.stringify(keys)}::jsonb))`;
  if (!through) return holds(column);
  const [table, key, person] = through;
  return sql<boolean>`${sql.ref(column)} in (
    select ${sql.ref(`parent.${key}`)} from ${sql.raw(table)} as parent where ${holds(`parent.${person}`)})`;
}
