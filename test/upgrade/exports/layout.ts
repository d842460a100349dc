// What a program may rely on in an export: its columns, its keyed lists and its definitions. It also runs in a release's checkout.
import { parquetMetadata } from 'hyparquet';
import { figureWords } from '#results/core/figures.messages.ts';
import { type Address, csvRows } from '../instance.ts';

/** By place in the file, a list that may only grow at its end. A definition is a list of one text. */
export type Layout = Record<string, string[]>;

export interface RecordedExports {
  readonly files: (Address & { readonly layout: Layout })[];
  readonly definitions: Layout;
}

/** Null unless the answer is a CSV, JSON or Parquet file. */
export async function layoutOf(response: Response): Promise<Layout | null> {
  const type = response.headers.get('content-type') ?? '';
  const bytes = await response.arrayBuffer();
  if (response.status !== 200) return null;
  if (type.includes('parquet')) return { columns: parquetMetadata(bytes).schema.map(({ name }) => name) };
  const text = Buffer.from(bytes).toString();
  if (type.includes('csv')) return { columns: csvRows(text)[0] ?? [] };
  return type.includes('json') ? jsonLayout(JSON.parse(text)) : null;
}

/** Those of every figure of the results, including the ones that the example does not have. */
export function resultDefinitions(): Layout {
  return jsonLayout(figureWords);
}

/** The fields of a Table Schema are known by their name. */
function keyOf(item: unknown, place: string): string | undefined {
  const { key, code, measure, name } = Object(item) as Record<string, unknown>;
  return [key, code, measure, place.endsWith('.fields') && name].find((one) => typeof one === 'string');
}

export function jsonLayout(value: unknown, place = '', layout: Layout = {}): Layout {
  if (typeof value === 'string' && /\.definitions?(\.\w+)?(\.(fr|en))?$/.test(place)) layout[place] = [value];
  else if (Array.isArray(value)) {
    const keys = value.flatMap((item) => keyOf(item, place) ?? []);
    if (keys.length > 0) layout[place] = keys;
    const isUnique = new Set(keys).size === value.length;
    for (const [rank, item] of value.entries())
      jsonLayout(item, `${place}[${isUnique ? keys[rank] : rank}]`, layout);
  } else if (typeof value === 'object' && value !== null)
    for (const [name, item] of Object.entries(value)) jsonLayout(item, `${place}.${name}`, layout);
  return layout;
}

/** Every difference but an addition at the end of a list. */
export function layoutBreaks(released: Layout, today: Layout): string[] {
  return Object.entries(released).flatMap(([place, items]) => {
    const now = today[place] ?? [];
    const rank = items.findIndex((item, index) => now[index] !== item);
    return rank < 0 ? [] : `${place} has ${now[rank] ?? 'nothing'} in the place of ${items[rank]}`;
  });
}
