import { sha256 } from '#kit/base/ids.ts';
import { memoize } from '#kit/base/memoize.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { compareTexts } from '#kit/cache/sorted-rows.ts';
import type { Entry } from '#kit/context/public-pages.ts';
import { documentOf, indexDocuments, type Matches, type SearchIndex, searchItems } from '#register/public.ts';

export const queryLengthMax = 100;

/** What was typed, on one line. */
export function readQuery(typed: string | null): string {
  return (typed ?? '').replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ').trim();
}

/** Entries are read again for each search, so an index is kept under the hash of its texts. */
const recentIndexes = recentResults<SearchIndex>(24);

const hashOf = memoize(({ title, detail, text }: Entry): string =>
  sha256(JSON.stringify([title, detail, text])),
);

function indexOf(entries: readonly Entry[]): SearchIndex {
  return indexDocuments(
    entries.map(({ title, detail, text }, at) => {
      const [names, texts] = [
        [title.fr, title.en],
        [detail?.fr ?? '', detail?.en ?? '', text ?? ''],
      ];
      // Digits written in groups also count as one word, as in a query.
      const numbers = [...names, ...texts].join('|').match(/\b\d+(?:[\s.,/-]\d+)+/g) ?? [];
      return documentOf({ names, texts: [...texts, ...numbers.map((one) => one.replace(/\D/g, ''))] }, at);
    }),
  );
}

/** Open calls come first, then those found by their title, then by relevance. Of equal ones, the latest. */
export function matchEntries(entries: readonly Entry[], query: string): Matches<Entry> {
  const byDate = entries.toSorted((a, b) => compareTexts(b.date ?? '', a.date ?? ''));
  const index = recentIndexes(sha256(byDate.map((entry) => hashOf(entry)).join()), () => indexOf(byDate));
  const { full, partial } = searchItems(byDate, index, query);
  return { full: full.sort((a, b) => Number(b.isCurrent ?? false) - Number(a.isCurrent ?? false)), partial };
}

/** What is open or coming, then what is real, then the latest. */
export function currentFirst(entries: readonly Entry[]): Entry[] {
  const rank = ({ isCurrent, flag }: Entry): number => (isCurrent ? 0 : 2) + (flag ? 1 : 0);
  return entries.toSorted((a, b) => rank(a) - rank(b) || compareTexts(b.date ?? '', a.date ?? ''));
}

/** A page with its own search filled in. */
export function searchedPage(page: Entry, words: string): Entry {
  return {
    ...page,
    path: `${page.path}?${new URLSearchParams({ q: words })}`,
    title: { fr: `${page.title.fr} · ${words}`, en: `${page.title.en} · ${words}` },
  };
}
