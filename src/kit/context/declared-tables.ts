// The lists that are derived from the features' declarations.

import type { DataDeclaration, IssuedKind } from './data-declaration.ts';
import { type Columns, keptKinds, type PersonColumn, type TableData } from './declaration-shape.ts';
import type { LinkKind } from './link-kind.ts';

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

/** For each kind of file that a table owns, a query of `table`, `key`, `hash` and `isWithdrawn`. */
export function ownedFileQueries({ table, files }: DeclaredTable): string[] {
  if (!files) return [];
  const { key = 'id', hashes, where = 'true', withdrawn = 'false' } = files;
  return hashes.map(
    (
      hash,
    ) => `select '${table}' as "table", concat(${key}) as key, owned_file.hash, ${withdrawn} as "isWithdrawn"
      from ${table}, lateral (select ${hash} as hash) as owned_file where owned_file.hash is not null and (${where})`,
  );
}

export function declaredLinks(data: readonly DataDeclaration[]): LinkKind[] {
  return data.flatMap((one) => one.links ?? []);
}

export function declaredDocuments(data: readonly DataDeclaration[]): IssuedKind[] {
  return data.flatMap((one) => one.documents ?? []);
}
