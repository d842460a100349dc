// The landscape as plain values: bands of boxes. Each organisation is in one box, and a box's filters find exactly its organisations.
import type { Said } from '#kit/base/i18n.ts';

import { type Kind, layers, unknownValue } from '#register/actors/core/vocabulary.rules.ts';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { notDomainKey, type OwnFilter } from '#register/actors/model/own-filters.rules.ts';
import { isAmongSectors, topSectors } from '#register/actors/model/subdomain.rules.ts';

export interface LandscapeRow {
  readonly kind: Kind;
  readonly layer: string | null;
  readonly domains: readonly string[];
  readonly subdomains: readonly string[];
}

export interface Group<Row> {
  /** A sector's code, the kinds that it holds, or `other`. */
  readonly code: string;
  readonly label: Said;
  readonly count: number;
  readonly filters: ActorFilters;
  /** In the order in which they were given. */
  readonly rows: readonly Row[];
}

export interface Band<Row> extends Omit<Group<Row>, 'code' | 'rows'> {
  readonly key: (typeof layerOrder)[number] | 'support';
  readonly boxes: readonly Group<Row>[];
}

const networks = { fr: 'Réseaux et lieux', en: 'Networks and places' } as const;

/** The kinds of organisation in the landscape's last band, with the name of their box. */
const supportKinds = {
  academic: { fr: 'Laboratoires et écoles', en: 'Laboratories and schools' },
  large_company: { fr: 'Grandes entreprises', en: 'Large companies' },
  accelerator: { fr: 'Accélérateurs', en: 'Accelerators' },
  investor: { fr: 'Investisseurs', en: 'Investors' },
  cluster: networks,
  association: networks,
  place: networks,
  public_body: { fr: 'Institutions publiques', en: 'Public bodies' },
} as const;

/** Of the bands and boxes that are no layer, sector or kind. */
export const groupNames = {
  companies: { fr: 'Entreprises', en: 'Companies' },
  noLayer: { fr: 'Autres entreprises', en: 'Other companies' },
  support: { fr: 'Recherche et soutien', en: 'Research and support' },
  others: { fr: 'Autres', en: 'Others' },
} as const;

const layerOrder = ['domain', 'software', 'hardware', 'transversal', unknownValue] as const;

export function isSupport(kind: Kind): boolean {
  return Object.hasOwn(supportKinds, kind);
}

function kindsOf(rows: readonly LandscapeRow[]): string[] {
  return [...new Set(rows.map((row) => row.kind))].sort();
}

/** `rows` are those of `filters`. A band or a box without a row is left out. The sectors of `first` take their companies before the others. */
export function landscapeBands<Row extends LandscapeRow>(
  rows: readonly Row[],
  filters: ActorFilters,
  sectorName: (code: string) => Said | null,
  first: readonly string[],
): Band<Row>[] {
  const companies = rows.filter((row) => !isSupport(row.kind));
  // With fewer, most companies would be in the band of those that have none.
  const hasLayers = 2 * companies.filter((row) => row.layer !== null).length >= companies.length;
  const byLayer = Map.groupBy(companies, (row) => (hasLayers && row.layer) || unknownValue);
  const bands = layerOrder.flatMap((key): Band<Row>[] => {
    const held = byLayer.get(key);
    if (!held) return [];
    const own = { ...filters, kind: kindsOf(companies), layer: hasLayers ? [key] : filters.layer };
    const label = key === unknownValue ? groupNames[hasLayers ? 'noLayer' : 'companies'] : layers[key];
    // Beside a band of that name, the sector « Logiciel » would say nothing.
    const name = (code: string): Said | null => (hasLayers && code === 'software' ? null : sectorName(code));
    const most = hasLayers ? (held.length > 80 ? 8 : 4) : 12;
    return [
      { key, label, count: held.length, filters: own, boxes: sectorBoxes(held, own, name, most, first) },
    ];
  });
  const support = rows.filter((row) => isSupport(row.kind));
  return support.length > 0 ? [...bands, supportBand(support, filters)] : bands;
}

/**
 * The largest sector takes its companies, then the largest among those that are left, and so on.
 * A large sector that another would leave with under a quarter of its companies goes before it.
 */
function sectorBoxes<Row extends LandscapeRow>(
  rows: readonly Row[],
  filters: ActorFilters,
  name: (code: string) => Said | null,
  most: number,
  first: readonly string[],
): Group<Row>[] {
  const least = rows.length < 6 ? 1 : rows.length < 20 ? 2 : 3;
  const sectorsOf = (row: Row): readonly string[] =>
    filters.domain.length === 0
      ? topSectors(row)
      : [...row.domains, ...row.subdomains].filter((code) => isAmongSectors(code, filters.domain));
  const boxes: Group<Row>[] = [];
  const taken: string[] = [];
  const without = (codes: readonly string[]): ActorFilters => ({
    ...filters,
    own: [...(filters.own ?? []), ...codes.map((code): OwnFilter => [notDomainKey, code])],
  });
  const countsIn = (some: readonly Row[]): Map<string, number> => {
    const counts = new Map<string, number>();
    for (const row of some) for (const code of sectorsOf(row)) counts.set(code, (counts.get(code) ?? 0) + 1);
    return new Map(
      [...counts].filter(([one]) => name(one)).sort((a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : 1)),
    );
  };
  const large = new Map([...countsIn(rows)].slice(0, most));
  const nextSector = (left: readonly Row[]): [code: string, count: number] | undefined => {
    const open = [...countsIn(left)].filter(([, count]) => count >= Math.min(least, left.length));
    const [kept] = first.flatMap((code) => open.filter(([one]) => one === code));
    const largest = open.find(([one]) => large.has(one)) ?? open[0];
    if (kept || !largest) return kept;
    const after = countsIn(left.filter((row) => !sectorsOf(row).includes(largest[0])));
    const emptied = open.find(([one, count]) => {
      const rest = after.get(one) ?? 0;
      return (
        large.has(one) &&
        rest < Math.max(least, (large.get(one) ?? 0) / 4) &&
        largest[1] - (count - rest) >= least
      );
    });
    return emptied ?? largest;
  };
  let left = rows;
  while (boxes.length < most) {
    const [code = '', count = 0] = nextSector(left) ?? [];
    const label = count > 0 && name(code);
    if (!label) break;
    const isIn = (row: Row): boolean => sectorsOf(row).includes(code);
    const shared = taken.filter((other) => rows.some((row) => isIn(row) && sectorsOf(row).includes(other)));
    boxes.push({
      code,
      label,
      count,
      filters: { ...without(shared), domain: [code] },
      rows: left.filter(isIn),
    });
    taken.push(code);
    left = left.filter((row) => !isIn(row));
  }
  if (left.length === 0) return boxes;
  const label = groupNames[boxes.length > 0 ? 'others' : 'companies'];
  return [...boxes, { code: 'other', label, count: left.length, filters: without(taken), rows: left }];
}

function supportBand<Row extends LandscapeRow>(rows: readonly Row[], filters: ActorFilters): Band<Row> {
  const box = (label: Said, held: readonly Row[]): Group<Row> => ({
    code: kindsOf(held).join(' '),
    label,
    count: held.length,
    filters: { ...filters, kind: kindsOf(held) },
    rows: held,
  });
  const labelOf = new Map<string, Said>(Object.entries(supportKinds));
  const byLabel = Map.groupBy(rows, (row) => labelOf.get(row.kind));
  const boxes = [...new Set(labelOf.values())].map((label) => box(label, byLabel.get(label) ?? []));
  const { label, count, filters: whole } = box(groupNames.support, rows);
  return { label, count, filters: whole, key: 'support', boxes: boxes.filter((one) => one.count > 0) };
}
