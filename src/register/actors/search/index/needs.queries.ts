import { memoize } from '#kit/base/memoize.ts';
import type { Reader } from '../../core/territory.queries.ts';
import { publicReader } from '../../core/visibility.queries.ts';
import { countriesText } from '../../needs/need.rules.ts';
import { type ActorNeeds, currentNeeds } from '../../needs/queries.ts';
import { documentOf, indexDocuments } from './list-search.rules.ts';
import type { SearchIndex } from './search-index.rules.ts';

const indexOf = memoize((rows: readonly ActorNeeds[]): SearchIndex | null => {
  const documents = rows.flatMap(({ rank, needs }) => {
    const texts = needs.flatMap(({ note, countries }) => [
      note,
      countriesText(countries, 'fr'),
      countriesText(countries, 'en'),
    ]);
    return texts.some(Boolean) ? documentOf({ names: [], texts }, rank) : [];
  });
  return documents.length === 0 ? null : indexDocuments(documents);
});

/** The notes and countries of today's public needs. They are apart from the actors' index because a need ends without a write. */
export async function needsIndex(ctx: Reader): Promise<SearchIndex | null> {
  return indexOf(await currentNeeds(publicReader(ctx)));
}
