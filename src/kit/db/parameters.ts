import { type ColumnType, type RawBuilder, sql } from 'kysely';
import { jsonArrayFrom } from 'kysely/helpers/postgres';
import { prepared } from './connection.ts';

/** Ids as an array, in one parameter. A subquery: it is parsed once and not for each row, and one plan serves every length. */
export function idArray(ids: readonly string[]) {
  return sql`(select string_to_array(${ids.join()}, ',')::uuid[])::uuid[]`;
}

/** Prepares a statement about a few rows, which takes longer to plan than to run. A long list gets a plan of its own. */
export function preparedIfFew(rows: readonly unknown[]): RawBuilder<unknown> {
  return rows.length <= 50 ? prepared : sql``;
}

/** Ids as an array: in a prepared statement if they are few, else in one that is planned for their number. */
export function idList(ids: readonly string[]): RawBuilder<unknown> {
  return preparedIfFew(ids) === prepared ? sql`${prepared} ${idArray(ids)}` : sql`${ids}::uuid[]`;
}

/** The same for texts, such as the slugs of a page of cards. */
export function textList(texts: readonly string[]): RawBuilder<unknown> {
  return preparedIfFew(texts) === prepared
    ? sql`${prepared} (select ${texts}::text[])::text[]`
    : sql`${texts}::text[]`;
}

/** `column in (ids)`, whether the list is empty or has a hundred thousand. */
export function among(column: string, ids: readonly string[]) {
  return sql<boolean>`${sql.ref(column)} = any (${idArray(ids)})`;
}

/**
 * The ids of a query as a table with one column, `id`, for an insert into a table that the query reads. If that table was empty when
 * last analysed, as after a restore, the query would otherwise scan all the new rows again for each id.
 */
export function idsReadFirst(query: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`unnest(array(${query})) as id`;
}

/** The rows of a query as one JSON value, so that one statement makes several reads. Dates come as text. */
export function rowsOf<Row>(query: RawBuilder<Row>): RawBuilder<Row[]> {
  return jsonArrayFrom(sql`(${query})`) as RawBuilder<Row[]>;
}

/** A jsonb column: read back as its shape, written as the text of `JSON.stringify`, which no driver can mistake for an array. */
export type Jsonb<T> = ColumnType<T, string, string>;

/** Any number of rows as one parameter, for `jsonb_to_recordset`. Half a surrogate pair, which jsonb refuses, is replaced as in a text. */
export function rowsAsJson(rows: readonly object[]): string {
  return JSON.stringify(rows, (_key, value) => {
    if (typeof value === 'string') return value.toWellFormed();
    return typeof value === 'bigint' ? String(value) : value;
  });
}
