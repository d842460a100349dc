// The lists that are derived from the features' declarations.
import {
  type Columns,
  type DataDeclaration,
  keptKinds,
  type PersonColumn,
  type TableData,
} from './data-declaration.ts';

export type DeclaredTable = TableData & { readonly table: string };
export type Reference = PersonColumn & { readonly table: string; readonly column: string };

export function columnsIn(...lists: readonly (Columns | undefined)[]): string[] {
  return lists.flatMap((list) => list?.match(/\S+/g) ?? []);
}

export function declaredTables(data: readonly DataDeclaration[]): DeclaredTable[] {
  return data.flatMap(({ tables }) => Object.entries(tables).map(([table, one]) => ({ ...one, table })));
}

/** The columns of a table that refer to a person. */
export function referencesIn({ table, people = {}, authors = {} }: DeclaredTable): Reference[] {
  const written = keptKinds.flatMap((kind) =>
    columnsIn(authors[kind]).map(
      (column): Reference => ({ table, column, kind, erase: 'keep', exported: 'count' }),
    ),
  );
  return [...Object.entries(people).map(([column, one]) => ({ ...one, table, column })), ...written];
}

export function declaredReferences(data: readonly DataDeclaration[]): Reference[] {
  return declaredTables(data).flatMap(referencesIn);
}
