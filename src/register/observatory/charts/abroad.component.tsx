// The actors abroad have a map and a table of their own, so that they do not shrink the territory's.
import type { VNode } from 'preact';
import { countryName } from '#kit/base/countries.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { placeText } from '#register/actors/core/country.rules.ts';
import { unknownValue } from '#register/actors/core/vocabulary.rules.ts';
import { type ActorFilters, addressOf } from '#register/actors/model/filters.rules.ts';
import { abroadWords } from './abroad.messages.ts';
import type { CityCount } from './abroad.rules.ts';
import type { Sketch } from './drawing.component.tsx';
import type { CommuneMap } from './map.queries.ts';
import { mapWords } from './messages.ts';
import { worldSketch } from './world-map.component.tsx';

export function countAbroad({ cities }: CommuneMap): number {
  return cities.reduce((sum, one) => sum + one.count, 0);
}

export function isMostlyAbroad(map: CommuneMap): boolean {
  return countAbroad(map) > map.total - map.unplaced;
}

export const abroadSketch: (map: CommuneMap, lang: Lang) => Sketch | null = memoize(
  ({ cities }: CommuneMap, lang: Lang) => {
    const places = cities.flatMap(({ city, country, count, centre, approximate }) =>
      centre ? { name: city && !approximate ? city : countryName(country, lang), count, centre } : [],
    );
    return worldSketch(places, abroadWords.abroadCaption[lang]);
  },
);

/** The directory has no filter for a city abroad, so this searches for it among the actors without a commune. */
export function cityAddress(place: CityCount, filters: ActorFilters, lang: Lang): string {
  const q = [filters.q, place.city, countryName(place.country, lang)].filter(Boolean).join(' ');
  return addressOf('/acteurs', { filters: { ...filters, q, commune: [unknownValue] } });
}

interface Props {
  readonly visit: Visit;
  readonly map: CommuneMap;
  readonly filters: ActorFilters;
}

export function CityTable({ visit, map, filters }: Props): VNode | null {
  const { lang } = visit;
  const w = inLang(mapWords, lang);
  if (map.cities.length === 0) return null;
  const nameOf = (place: CityCount): VNode => (
    <>
      <a href={visit.href(cityAddress(place, filters, lang))}>{placeText(place, lang)}</a>
      {place.approximate && <small class="muted"> ({place.centre ? w.approximate : w.notDrawn})</small>}
    </>
  );
  return (
    <PagedTable<CityCount>
      visit={visit}
      id="etranger"
      size={10}
      caption={abroadWords.abroadCaption[lang]}
      dense
      scroll
      rows={map.cities}
      columns={[
        { head: abroadWords.city[lang], cell: nameOf },
        { head: w.count, num: true, cell: ({ count }) => formatNumber(count, lang) },
      ]}
    />
  );
}
