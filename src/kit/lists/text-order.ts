// Sorts by a text. Comparing texts as a reader would is slow, so each column's texts are kept in order from one sort to the next.
import type { Lang } from '../base/i18n.ts';
import { recentResults } from '../base/recent-results.ts';
import { compareTexts, exchangeRows } from '../cache/sorted-rows.ts';

/** Fewer texts are sorted at once, and are not kept. */
const keptFrom = 500;

const lastOrders = recentResults<{ texts: readonly string[] }>(8);

/** The keys of `present`, in order. `name` only says which earlier order to start from: any gives the same result. */
export function textsInOrder(
  present: ReadonlyMap<string, unknown>,
  lang: Lang,
  name: string,
): readonly string[] {
  const collator = new Intl.Collator(lang, { numeric: true });
  const compare = (a: string, b: string): number => collator.compare(a, b) || compareTexts(a, b);
  if (present.size < keptFrom) return [...present.keys()].sort(compare);
  const last = lastOrders(`${lang} ${name}`, () => ({ texts: [] }));
  const known = last.texts.filter((text) => present.has(text));
  if (known.length === present.size) return known;
  // Those that a filter hides are kept too, unless they are many more than the others.
  const start = last.texts.length > 4 * present.size ? known : last.texts;
  const placed = new Set(known);
  const added = [...present.keys()].filter((text) => !placed.has(text));
  last.texts = exchangeRows(start, [], added, compare);
  return last.texts.filter((text) => present.has(text));
}
