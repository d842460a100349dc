import { formatNumber } from '#kit/base/numbers.ts';
import { type Entry, inBoth } from '#kit/context/public-pages.ts';
import { listWords } from '#register/actors/core/messages.ts';
import { unknownValue } from '#register/actors/core/vocabulary.rules.ts';
import { facetLabel } from '#register/actors/model/facet-label.rules.ts';
import { addressOf, everyActor } from '#register/actors/model/filters.rules.ts';
import { areaName } from '#register/actors/places/search-areas.rules.ts';
import type { ActorCounts } from '#register/actors/search/filters.queries.ts';

/** The directory of each sector and each town that has an organisation. */
export function facetPages({ facets }: Pick<ActorCounts, 'facets'>): Entry[] {
  return (['domain', 'commune'] as const).flatMap((facet) =>
    facets[facet]
      .filter(({ value, count }) => value !== unknownValue && count > 0 && !areaName(value))
      .map(({ value, label, count }) => {
        const name = facetLabel(facet, value, label);
        const size = inBoth((lang) => listWords.countLabel[lang](count, formatNumber(count, lang)));
        return {
          path: addressOf('/acteurs', { filters: { ...everyActor, [facet]: [value] } }),
          title: inBoth((lang) => listWords.facetTitle[lang](name[lang])),
          detail: inBoth((lang) => listWords[`${facet}Description`][lang](name[lang], size[lang])),
        };
      }),
  );
}
