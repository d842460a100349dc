import { compareTexts } from '../cache/sorted-rows.ts';

export const pageLimits = { usual: 40, most: 1000 } as const;

export interface PageRequest {
  /** The key of the last item of the page before. A key never changes, so writes move no item from one page to another. */
  readonly after: string | null;
  readonly limit: number;
  /** The list keeps only these ids, in its total too. Set for `changedSince`. */
  readonly only?: ReadonlySet<string> | undefined;
}

export interface Page<Item> {
  readonly items: readonly Item[];
  /** Of all pages. */
  readonly total: number;
  /** The `after` of the next page; null on the last one. */
  readonly last: string | null;
}

export function byId(a: { readonly id: string }, b: { readonly id: string }): number {
  return compareTexts(a.id, b.id);
}

/** One page of these rows, in the order of their ids. */
export function pageOf<Row extends { readonly id: string }, Item>(
  all: readonly Row[],
  { after, limit, only }: PageRequest,
  itemOf: (row: Row) => Item,
): Page<Item> {
  const rows = only ? all.filter((row) => only.has(row.id)) : all;
  const rest = rows.filter((row) => after === null || row.id > after).sort(byId);
  const last = rest.length > limit ? (rest[limit - 1]?.id ?? null) : null;
  return { items: rest.slice(0, limit).map(itemOf), total: rows.length, last };
}

/** True when the filter was not given, or has this value. */
export function passes<Value>(filter: Value | readonly Value[] | undefined, value: Value | null): boolean {
  return filter === undefined || (Array.isArray(filter) ? filter.includes(value) : filter === value);
}

export function cursorOf(resource: string, key: string): string {
  return Buffer.from(`${resource} ${key}`).toString('base64url');
}

/** Null unless `cursorOf` made this text for this resource. */
export function readCursor(resource: string, cursor: string): string | null {
  const key = Buffer.from(cursor, 'base64url')
    .toString()
    .slice(resource.length + 1);
  return /^[\w.-]{1,200}$/.test(key) && cursorOf(resource, key) === cursor ? key : null;
}
