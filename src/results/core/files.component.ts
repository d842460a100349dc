// Figures in the JSON and CSV files.
import { decimalEuros } from '#kit/base/money.ts';
import { toCsv } from '#kit/formats/csv.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Figure, isMoney } from './figure.rules.ts';
import { figureWords } from './figures.messages.ts';
import type { FileDefinitions, FileFigure } from './file.rules.ts';
import type { Period } from './period.rules.ts';
import { titleText } from './wording.component.ts';

export function fullUrl(visit: Visit, href: string | null): string | null {
  return href?.startsWith('/') ? visit.site.publicUrl + visit.href(href) : href;
}

export function fileFigures(visit: Visit, { day }: Period, figures: readonly Figure[]): FileFigure[] {
  return figures.map((one) => ({
    key: one.key,
    value: one.value,
    unit: isMoney(one.key) ? 'cents' : 'count',
    atLeast: one.isFloor ?? false,
    fictitious: one.isFictitious ?? false,
    known: one.known ?? null,
    of: one.of ?? null,
    date: one.date === undefined ? day : one.date,
    source: one.source ?? figureWords[one.key].source,
    url: fullUrl(visit, one.href),
    ...(one.kinds?.length && { kinds: one.kinds.map(({ kind, count }) => ({ kind, count })) }),
  }));
}

export function fileDefinitions(figures: readonly Figure[]): FileDefinitions {
  return Object.fromEntries(
    [...new Set(figures.map((one) => one.key))].map((key) => [
      key,
      {
        name: { fr: titleText(key, 'fr'), en: titleText(key, 'en') },
        definition: figureWords[key].definition,
      },
    ]),
  );
}

export interface FigureGroup {
  readonly scope: 'axis' | 'territory' | 'elsewhere' | 'total';
  readonly key: string;
  readonly name: string;
  readonly territoryId?: string | null;
  readonly figures: readonly Figure[];
}

const csvHead = [
  'year',
  'scope',
  'scope_key',
  'scope_name',
  'figure',
  'name',
  'value',
  'unit',
  'at_least',
  'fictitious',
  'known',
  'of',
  'date',
  'definition',
  'source',
  'url',
  'territory_id',
  'year_status',
  'year_version',
];

/** One row for each figure. Money is in euros. */
export function figuresCsv(visit: Visit, period: Period, groups: readonly FigureGroup[]): string {
  const { lang } = visit;
  const definitions = fileDefinitions(groups.flatMap((group) => group.figures));
  const rows = groups.flatMap(({ scope, key, name, figures, territoryId = null }) =>
    fileFigures(visit, period, figures).map((one) => [
      period.year,
      scope,
      key,
      name,
      one.key,
      definitions[one.key]?.name[lang] ?? null,
      one.unit === 'cents' && one.value !== null ? decimalEuros(BigInt(one.value)) : one.value,
      one.unit === 'cents' ? 'EUR' : one.unit,
      String(one.atLeast),
      String(one.fictitious),
      one.known,
      one.of,
      one.date,
      definitions[one.key]?.definition[lang] ?? null,
      one.source[lang],
      one.url,
      territoryId,
      period.status?.state ?? null,
      period.status?.versions.length || null,
    ]),
  );
  return toCsv(csvHead, rows);
}
