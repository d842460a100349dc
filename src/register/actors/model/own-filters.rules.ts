import type { Lang, Said } from '#kit/base/i18n.ts';

/** A parameter of the list's address and its value: `ownKind`, `local`, `member`, `stage`, `need`, `country`, `tag`, `linkedTo`, `col_3`, or for a number or a date `col_3.min` and `col_3.max`. */
export type OwnFilter = readonly [name: string, value: string];

/** One of the territory's public columns, or its own kinds, as the list offers it. */
export interface OwnFacet {
  readonly key: string;
  readonly label: Said;
  readonly input: 'choices' | 'range' | 'text';
  /** Each with the number of actors that it would show under the other filters. */
  readonly choices: readonly { readonly code: string; readonly label: Said; readonly count: number }[];
  /** The filters that were understood. */
  readonly applied: readonly OwnFilter[];
}

export const linkedKey = 'linkedTo';
export const linkedLabel: Said = { fr: 'Organisation liée', en: 'Linked organisation' };

/** Leaves out the organisations of a sector. */
export const notDomainKey = 'notDomain';

export const boundWords: Readonly<Record<'min' | 'max', Said>> = {
  min: { fr: 'minimum', en: 'minimum' },
  max: { fr: 'maximum', en: 'maximum' },
};

export function readOwnFilters(params: URLSearchParams): OwnFilter[] {
  return [...params]
    .filter(([name]) =>
      /^(?:ownKind|local|member|stage|need|country|tag|linkedTo|notDomain|col_\d{1,6}(?:\.m(?:in|ax))?)$/.test(
        name,
      ),
    )
    .map(
      ([name, value]): OwnFilter => [
        name,
        value
          .replace(/[\p{Cc}\p{Cf}\p{Cs}\s]+/gu, ' ')
          .trim()
          .slice(0, 150),
      ],
    )
    .filter(([, value]) => value !== '')
    .slice(0, 200);
}

/** Without `facets`, only that such a filter is on. One that was not understood, such as on a private column, is said to be ignored. */
export function ownFilterText(
  [name, value]: OwnFilter,
  facets: readonly OwnFacet[] | undefined,
  lang: Lang,
): string {
  const colon = lang === 'fr' ? '\u00a0: ' : ': ';
  if (!facets) return { fr: 'filtre personnalisé', en: 'custom filter' }[lang];
  const facet = facets.find(({ applied }) => applied.some((one) => one[0] === name && one[1] === value));
  if (!facet) return { fr: 'Filtre ignoré', en: 'Filter ignored' }[lang] + colon + name;
  const bound = name === facet.key ? '' : ` (${boundWords[name.endsWith('min') ? 'min' : 'max'][lang]})`;
  return (
    facet.label[lang] +
    bound +
    colon +
    (facet.choices.find(({ code }) => code === value)?.label[lang] ?? value)
  );
}

/** A query string without its filters on own columns, apart from the columns with these keys. */
export function withColumnsOnly(query: string, keys: readonly string[]): string {
  const isKept = (part: string): boolean => {
    const key = /^col_\d+/.exec(part)?.[0];
    return key === undefined || keys.includes(key);
  };
  return query.split('&').filter(isKept).join('&');
}
