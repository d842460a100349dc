import { parse } from 'csv-parse/sync';
import { sha256 } from '#kit/base/ids.ts';
import { SeenPage, type Visitor } from '../harness/visitor.ts';

/** What an address answered, and must still answer. */
export interface Answer {
  readonly path: string;
  /** A session opened under the released version; empty for the public. */
  readonly cookie: string;
  /** Of a page: the stored texts and the amounts it showed. Its own wording is free to change. */
  readonly shows?: readonly string[];
  /** Of an export: its parsed content. Of a download: its hash. */
  readonly data?: unknown;
}

export interface Reading {
  readonly status: number;
  readonly page?: SeenPage;
  readonly data?: unknown;
}

export async function read(visitor: Visitor, path: string, cookie: string): Promise<Reading> {
  // The directory's first page was recorded in the order of names.
  const asked = path === '/acteurs' ? '/acteurs?sort=name' : path;
  const response = await visitor.raw(asked, { headers: { cookie } });
  const { status, headers } = response;
  const moved = headers.get('location');
  if (moved?.startsWith('/territoires/') && moved.endsWith(path)) return read(visitor, moved, cookie);
  const type = headers.get('content-type') ?? '';
  if (type.includes('html'))
    return { status, page: new SeenPage(status, path, await response.text(), headers) };
  if (type.includes('json')) return { status, data: await response.json() };
  if (!type.includes('csv')) return { status, data: sha256(Buffer.from(await response.arrayBuffer())) };
  const text = await response.text();
  const delimiter = /[;,]/.exec(text)?.[0] ?? ',';
  return { status, data: parse(text, { bom: true, columns: true, delimiter }) };
}

/** What `before` held and `after` does not. New keys and new items are no loss. */
export function losses(before: unknown, after: unknown, at = ''): string[] {
  if (Array.isArray(before) && Array.isArray(after))
    return before.flatMap((item, rank) => {
      const lost = losses(item, after[rank], `${at}[${rank}]`);
      return lost.length === 0 || after.some((other) => losses(item, other).length === 0) ? [] : lost;
    });
  if (isRecord(before) && isRecord(after))
    return Object.entries(before).flatMap(([key, value]) => losses(value, after[key], `${at}.${key}`));
  return before === after
    ? []
    : [`${at}: ${JSON.stringify(before)} became ${JSON.stringify(after)}`.slice(0, 400)];
}

/** Without the titles and keys of sources that spell an imported file's name, which only the team may read. */
export function withoutFileNames(data: unknown): unknown {
  const namesFile = (key: string, value: unknown): boolean =>
    ['source', 'slug', 'title'].includes(key) && typeof value === 'string' && /^\w+[.-]csv$/.test(value);
  return (
    data && JSON.parse(JSON.stringify(data), (key, value) => (namesFile(key, value) ? undefined : value))
  );
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}
