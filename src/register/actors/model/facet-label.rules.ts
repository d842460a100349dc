import type { Lang, Said } from '#kit/base/i18n.ts';
import { codesOf, domains, kinds, layers, nameOf, unknownValue } from '../core/vocabulary.rules.ts';
import { areaName } from '../places/search-areas.rules.ts';
import { figureLimits, limitText } from './figure-filters.rules.ts';
import { type ActorFilters, type Facet, facets } from './filters.rules.ts';
import { reasonKinds } from './inclusion.rules.ts';
import { type OwnFacet, ownFilterText } from './own-filters.rules.ts';
import { domainOfOwn, ownFieldSaid } from './subdomain.rules.ts';

const unknownSaid: Readonly<Record<Facet, Said>> = {
  kind: { fr: 'non connu', en: 'not known' },
  layer: { fr: 'non connue', en: 'not known' },
  domain: { fr: 'non connu', en: 'not known' },
  commune: { fr: 'non connue', en: 'not known' },
  inclusion: { fr: 'inconnue', en: 'unknown' },
};
const vocabularies = {
  kind: kinds,
  layer: layers,
  domain: domains,
  commune: {},
  inclusion: reasonKinds,
} as const;

/** What the register itself calls a value: a commune, a field of the territory’s own; null for what the vocabulary names. */
export type FacetNames = (facet: Facet, value: string) => Said | null;

/** The names that come with the values of facets. */
export function namesIn(
  values: Readonly<Record<Facet, readonly { readonly value: string; readonly label: Said | null }[]>>,
): FacetNames {
  const names = new Map(
    facets.flatMap((facet) => values[facet].map((one) => [`${facet} ${one.value}`, one.label] as const)),
  );
  return (facet, value) => names.get(`${facet} ${value}`) ?? null;
}

/** What a value of a facet is called; a commune and a field of the territory’s own by the name that the register gives it. */
export function facetLabel(facet: Facet, value: string, name: Said | null = null): Said {
  if (value === unknownValue) return unknownSaid[facet];
  if ((facet === 'kind' || facet === 'commune') && name) return name;
  const own = facet === 'domain' ? ownFieldSaid(value) : areaName(value);
  return nameOf(vocabularies[facet], value) ?? name ?? own ?? { fr: value, en: value };
}

interface Counted {
  readonly value: string;
  readonly count: number;
}

const orders: Readonly<Partial<Record<Facet, readonly string[]>>> = {
  kind: codesOf(kinds),
  layer: codesOf(layers),
  inclusion: codesOf(reasonKinds),
};

/**
 * Values as they are read: kinds, layers and reasons in the order of the vocabulary, the others most frequent first, unknown last.
 * A field of the territory’s own stands under the one that holds it.
 */
export function inReadingOrder<T extends Counted>(facet: Facet, values: readonly T[]): T[] {
  const order = orders[facet];
  const rank = (one: Counted): number => {
    if (one.value === unknownValue) return Number.POSITIVE_INFINITY;
    return order ? order.indexOf(one.value) : -one.count;
  };
  const compare = (a: Counted, b: Counted): number => {
    const [x, y] = [rank(a), rank(b)];
    return x === y ? a.value.localeCompare(b.value) : x < y ? -1 : 1;
  };
  if (facet !== 'domain') return [...values].sort(compare);
  const isUnder = (one: Counted, domain: string) => domainOfOwn(one.value) === domain;
  const whole = values.filter((one) => domainOfOwn(one.value) === null).sort(compare);
  // One that is chosen though nobody is left in it may stand without the field that holds it.
  const alone = values.filter(
    (one) => domainOfOwn(one.value) !== null && !whole.some((field) => isUnder(one, field.value)),
  );
  const nested = whole.map((field) => [
    field,
    ...values.filter((one) => isUnder(one, field.value)).sort(compare),
  ]);
  const unknownLast = whole.at(-1)?.value === unknownValue ? nested.splice(-1) : [];
  return [...nested, alone.sort(compare), ...unknownLast].flat();
}

/** All the values if there are `most` or fewer. Otherwise the largest top-level sectors, and those that are chosen or under a chosen one. */
export function mainSectors<T extends Counted>(
  values: readonly T[],
  chosen: readonly string[],
  most: number,
): T[] {
  const ordered = inReadingOrder('domain', values);
  if (ordered.length <= most) return ordered;
  const largest = ordered.filter(({ value }) => domainOfOwn(value) === null).slice(0, most);
  const opened = new Set([unknownValue, ...chosen.map((code) => domainOfOwn(code) ?? code)]);
  return ordered.filter((one) => largest.includes(one) || opened.has(domainOfOwn(one.value) ?? one.value));
}

/** The filters in words, one after the other; an empty text when there is none. */
export function filtersSaid(
  filters: ActorFilters,
  lang: Lang,
  nameOf: FacetNames,
  own?: readonly OwnFacet[],
): string {
  const quoted = lang === 'fr' ? `« ${filters.q} »` : `"${filters.q}"`;
  return [
    ...(filters.q === '' ? [] : [quoted]),
    ...facets.flatMap((facet) =>
      filters[facet].map((value) => {
        const said = facetLabel(facet, value, nameOf(facet, value))[lang];
        return facet === 'inclusion' ? reasonSaid(said, lang) : said;
      }),
    ),
    ...figureLimits(filters).map(([name, limit]) => limitText(name, limit, lang)),
    ...(filters.own ?? []).map((one) => ownFilterText(one, own, lang)),
  ].join(', ');
}

/** « inconnue » among other filters would not say what is. */
function reasonSaid(reason: string, lang: Lang): string {
  return lang === 'fr' ? `raison d’être listé\u00a0: ${reason}` : `reason for being listed: ${reason}`;
}
