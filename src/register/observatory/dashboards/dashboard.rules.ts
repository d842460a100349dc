import type { Lang, Said } from '#kit/base/i18n.ts';
import { activeIn, createdIn } from '#register/actors/actors/active-years.rules.ts';
import { smeOrUnknownLabel, unknownSizeKind } from '#register/actors/core/unknown-size.rules.ts';
import { unknownValue } from '#register/actors/core/vocabulary.rules.ts';
import { lowerBoundWords } from '#register/actors/figures/lower-bounds.rules.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { type FigureTotal, sumRaw } from '#register/actors/figures/totals.rules.ts';
import { facetLabel, inReadingOrder } from '#register/actors/model/facet-label.rules.ts';
import { type ActorFilters, everyActor, type Facet } from '#register/actors/model/filters.rules.ts';
import type { Indicator } from '#register/actors/model/indicator.rules.ts';
import { epciOf } from '#register/actors/places/epci.rules.ts';
import type { Perimeter } from './request.rules.ts';

interface Counted {
  readonly value: string;
  readonly label: string | null;
  readonly count: number;
}

/** A line of a table of a dashboard: what it counts, and the filters of the list behind it; null where no filter says that. */
export interface BoardLine {
  readonly key: string;
  readonly label: Said;
  readonly count: number;
  readonly filters: ActorFilters | null;
  readonly unknown: boolean;
}

/** The lines of one facet, as they are read: unknown last. */
export function facetLines(facet: Facet, counts: readonly Counted[], filters: ActorFilters): BoardLine[] {
  return inReadingOrder(facet, counts).map(({ value, label, count }) => ({
    key: value,
    label: facetLabel(facet, value, label === null ? null : { fr: label, en: label }),
    count,
    filters: { ...filters, [facet]: [value] },
    unknown: value === unknownValue,
  }));
}

/** Most territories give no organisation a layer: they are spared its table and its chart. */
export function usesLayers({ layer }: { readonly layer: readonly Counted[] }): boolean {
  return layer.some((one) => one.value !== unknownValue);
}

export interface TermCount {
  /** That of an own kind or sector is the shipped one's, a dot and a name. */
  readonly code: string;
  readonly name: Said;
  readonly isOwn: boolean;
  readonly count: number;
}

export type TermCounts = Readonly<Record<'kind' | 'domain', readonly TermCount[]>>;

function partLabel(code: string, name: Said): Said {
  if (code === unknownSizeKind.code) return { fr: 'dont taille inconnue', en: 'including size unknown' };
  return { fr: `dont ${name.fr}`, en: `including ${name.en}` };
}

/** The lines of kinds or sectors with the territory's own: in place of the shipped one if they cover it, else after it. */
export function withOwnTerms(
  facet: keyof TermCounts,
  lines: readonly BoardLine[],
  terms: TermCounts | null,
): BoardLine[] {
  if (terms === null) return [...lines];
  return lines.flatMap((line) => {
    const parentless = terms[facet].find((one) => one.isOwn && one.code === line.key);
    if (parentless) return [{ ...line, label: parentless.name }];
    const own = terms[facet].filter((one) => one.code.startsWith(`${line.key}.`));
    const isCovered = own.length > 0 && !terms[facet].some((one) => one.code === line.key);
    const { filters } = line;
    const ownLines = own.map(
      ({ code, name, count }): BoardLine => ({
        key: code,
        label: isCovered ? name : partLabel(code, name),
        count,
        filters:
          filters &&
          (facet === 'domain'
            ? { ...filters, domain: [code] }
            : {
                ...filters,
                own: [...(filters.own ?? []).filter(([key]) => key !== 'ownKind'), ['ownKind', code]],
              }),
        unknown: false,
      }),
    );
    const label = own.some(({ code }) => code === unknownSizeKind.code) ? smeOrUnknownLabel : line.label;
    return isCovered ? ownLines : [{ ...line, label }, ...ownLines];
  });
}

/** The same organisations by EPCI, the most numerous first; a commune outside any EPCI, and an unknown one, last. */
export function epciLines(communes: readonly Counted[], filters: ActorFilters): BoardLine[] {
  const groups = new Map<string, { label: Said; count: number; codes: string[] }>();
  const put = (key: string, label: Said, { value, count }: Counted) => {
    const group = groups.get(key) ?? { label, count: 0, codes: [] };
    group.count += count;
    group.codes.push(value);
    groups.set(key, group);
  };
  const nowhere: Said = { fr: 'hors intercommunalité', en: 'not in a group of towns' };
  for (const one of communes) {
    if (one.value === unknownValue) put(unknownValue, facetLabel('commune', unknownValue), one);
    else {
      const epci = epciOf(one.value);
      if (epci === null) put('none', nowhere, one);
      else put(epci.code, { fr: epci.name, en: epci.name }, one);
    }
  }
  const last = (key: string) => (key === unknownValue ? 2 : key === 'none' ? 1 : 0);
  return [...groups]
    .map(([key, { label, count, codes }]) => ({
      key,
      label,
      count,
      filters: { ...filters, commune: codes },
      unknown: key === unknownValue,
    }))
    .sort((a, b) => last(a.key) - last(b.key) || b.count - a.count);
}

/** The first lines, the rest gathered in one; unknown stays, last. */
export function firstLines(
  lines: readonly BoardLine[],
  most: number,
  others: (count: number) => Said,
): BoardLine[] {
  const known = lines.filter((one) => !one.unknown);
  if (known.length <= most) return [...lines];
  const rest = known.slice(most);
  const count = rest.reduce((sum, one) => sum + one.count, 0);
  return [
    ...known.slice(0, most),
    { key: 'others', label: others(rest.length), count, filters: null, unknown: false },
    ...lines.filter((one) => one.unknown),
  ];
}

/** A share of a total in whole percents, « < 1 % » rather than a zero. */
export function shareSaid(count: number, total: number, lang: Lang): string {
  if (total === 0) return '–';
  const share = (100 * count) / total;
  const space = lang === 'fr' ? '\u00a0' : '';
  if (count > 0 && share < 1) return `< 1${space}%`;
  return `${Math.round(share)}${space}%`;
}

interface Filed {
  readonly perimeter: Perimeter;
  readonly year: number;
  readonly indicators: readonly Indicator[];
  readonly numbers: {
    readonly total: number;
    readonly groups: Readonly<
      Record<
        'kind' | 'layer' | 'domain' | 'commune',
        readonly { readonly value: string; readonly label: string | null; readonly count: number }[]
      >
    >;
    readonly spans: readonly {
      readonly from: number | null;
      readonly until: number | null;
      readonly count: number;
    }[];
    readonly totals: readonly FigureTotal[];
  };
  readonly latest: ReadonlyMap<string, FigureTotal>;
}

const columns = [
  'measure',
  'value_code',
  'label_fr',
  'year',
  'number',
  'unit',
  'known_for',
  'of',
  'definition_fr',
  'perimeter',
  'sources',
] as const;

type Row = readonly (string | null)[];

/** The numbers of a dashboard as one table: what is counted, the number, for how many it is known; empty where it is not. */
export function boardFile(board: Filed): { columns: readonly string[]; rows: readonly Row[] } {
  const { numbers, perimeter } = board;
  const total = String(numbers.total);
  const where = perimeter.name.fr;
  const groups = [
    ...(['kind', 'layer', 'domain', 'commune'] as const).flatMap((facet) =>
      facetLines(facet, numbers.groups[facet], everyActor).map((line) => ({ facet, line })),
    ),
    ...epciLines(numbers.groups.commune, everyActor).map((line) => ({ facet: 'epci', line })),
  ];
  return {
    columns,
    rows: [
      [
        'organisations',
        '',
        'Organisations listées',
        null,
        total,
        'organisations',
        total,
        total,
        null,
        where,
        null,
      ],
      ...groups.map(
        ({ facet, line }): Row => [
          facet,
          line.key,
          line.label.fr,
          null,
          String(line.count),
          'organisations',
          total,
          total,
          null,
          where,
          null,
        ],
      ),
      ...yearRows(board, where),
      ...numbers.totals.flatMap((one) => totalRow(one, board, where)),
      ...numbers.totals.flatMap(({ withBrackets }) =>
        withBrackets?.inBrackets ? totalRow(withBrackets, board, where) : [],
      ),
      ...territoryRows(board, where),
    ],
  };
}

/** The key figures of the territory's dashboard; none on another. */
function territoryRows(board: Filed, where: string): Row[] {
  const jobs = [...board.latest.values()].find((one) => one.companies !== undefined);
  if (!jobs) return [];
  const count = String(jobs.companies);
  const { companies, companiesDefinition } = territoryWords;
  return [
    [
      'territory_companies',
      '',
      companies.fr,
      String(jobs.year),
      count,
      'entreprises',
      count,
      count,
      companiesDefinition.fr,
      where,
      null,
    ],
    ...totalRow(jobs, board, where).map((row) => row.with(0, 'territory_jobs')),
  ];
}

function yearRows({ numbers, year }: Filed, where: string): Row[] {
  const told = numbers.spans.flatMap(({ from, until }) => [from, until].flatMap((one) => one ?? []));
  const years = [...new Set([...told, year])].sort((a, b) => a - b);
  const total = String(numbers.total);
  return years.flatMap((each) => {
    const active = activeIn(numbers.spans, each);
    const created = createdIn(numbers.spans, each);
    const row = (code: string, label: string, count: number, unknown: number): Row => [
      code,
      '',
      label,
      String(each),
      String(count),
      'organisations',
      String(numbers.total - unknown),
      total,
      null,
      where,
      null,
    ];
    return [
      row('actives', 'Organisations en activité', active.active, active.unknown),
      row('creations', 'Organisations créées', created.created, created.unknown),
    ];
  });
}

function totalRow(total: FigureTotal, { indicators, numbers }: Filed, where: string): Row[] {
  const indicator = indicators.find((one) => one.code === total.code);
  if (indicator === undefined) return [];
  return [
    [
      total.inBrackets ? 'figure_at_least' : 'figure',
      total.code,
      indicator.name.fr,
      String(total.year),
      sumRaw(total.sum, indicator.measure),
      indicator.measure === 'money' ? 'EUR' : indicator.unit.fr,
      String(total.known),
      String(total.companies ?? numbers.total),
      `${indicator.definition.fr} ${indicator.counted.fr}${total.inBrackets ? ` ${lowerBoundWords.rule.fr}` : ''}`,
      where,
      total.sources.join(' ; '),
    ],
  ];
}
