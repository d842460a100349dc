// Plain counts of the territory's companies. They claim nothing, and stand for its findings until the team keeps one.
import type { Said } from '#kit/base/i18n.ts';
import { exactValue } from '#kit/blocks/value.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { facetNames } from '#register/actors/actors/subdomains.queries.ts';
import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import { countIn, listedRows } from '#register/actors/core/listed.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { domains } from '#register/actors/core/vocabulary.rules.ts';
import { countedRows, measureTerritory } from '#register/actors/figures/measure.queries.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { perimeterName } from '#register/actors/figures/territory-totals.rules.ts';
import { topSectors } from '#register/actors/model/subdomain.rules.ts';
import { directoryNote, numberText } from '#register/observatory/findings/directory.rules.ts';
import {
  inBoth,
  type PictureItem,
  type ShownFinding,
} from '#register/observatory/findings/model/finding.rules.ts';
import { countWords } from './messages.ts';

const barsMax = 7;
const periodYears = 5;
const periodsMax = 5;
const sectorNames: Readonly<Record<string, Said>> = domains;

const same = (text: string): Said => inBoth(() => text);
const item = (label: Said, value: number): PictureItem => ({ label, value: exactValue(value, 'number') });

function largest(keys: readonly string[], labelOf: (key: string) => Said): PictureItem[] {
  const counts = new Map<string, number>();
  for (const key of keys) countIn(counts, key);
  return [...counts]
    .sort(([a, many], [b, more]) => more - many || a.localeCompare(b))
    .slice(0, barsMax)
    .map(([key, count]) => ({
      ...item(labelOf(key), count),
      isHighlighted: count === Math.max(...counts.values()),
    }));
}

/** Periods of equal length that end with the latest year, after one for all that is earlier. */
function periods(years: readonly number[]): PictureItem[] {
  const last = years.reduce((a, b) => Math.max(a, b), 0);
  const first = last + 1 - periodYears * (periodsMax - 1);
  const between = (from: number, to: number): number => years.filter((one) => one >= from && one < to).length;
  const starts = Array.from({ length: periodsMax - 1 }, (_, at) => first + at * periodYears);
  const items = [
    item(
      inBoth((lang) => countWords.before[lang](first)),
      between(0, first),
    ),
    ...starts.map((from) =>
      item(same(`${from}–${from + periodYears - 1}`), between(from, from + periodYears)),
    ),
  ];
  const most = Math.max(...items.map((one) => one.value.amount ?? 0));
  return items
    .slice(items.findIndex((one) => one.value.amount !== 0))
    .map((one) => ({ ...one, isHighlighted: one.value.amount === most }));
}

const countsOn = keptByArguments(async (ctx: Reader, day: string): Promise<ShownFinding[]> => {
  const measured = await measureTerritory(ctx, day);
  const rows = countedRows(measured, await listedRows(ctx));
  const names = await facetNames(ctx);
  const note = directoryNote(
    { perimeter: perimeterName(measured.perimeter), day },
    territoryWords.companiesDefinition,
  );
  const card = (topic: 'sectors' | 'towns' | 'years', known: number, items: PictureItem[]): ShownFinding[] =>
    // A picture of under half the companies would not describe the territory.
    items.length < 2 || 2 * known < rows.length
      ? []
      : [
          {
            sentence: countWords[topic],
            values: {},
            caption: inBoth((lang) =>
              countWords[`${topic}Known`][lang](numberText(known)[lang], numberText(rows.length)[lang]),
            ),
            picture: { kind: topic === 'years' ? 'columns' : 'bars', items },
            caveat: null,
            note,
          },
        ];
  const sectors = rows.map(topSectors).filter((own) => own.length > 0);
  const towns = rows.flatMap((row) => row.commune ?? []);
  const years = rows.flatMap((row) => (row.activeFrom ? Number(row.activeFrom.slice(0, 4)) : []));
  return [
    ...card(
      'sectors',
      sectors.length,
      largest(sectors.flat(), (code) => sectorNames[code] ?? names('domain', code) ?? same(code)),
    ),
    ...card('years', years.length, periods(years)),
    ...card('towns', towns.length, largest(towns, same)),
  ];
});

/** By sector, year of founding and town. */
export function plainCounts(ctx: Ctx): Promise<ShownFinding[]> {
  return countsOn(ctx, civilDay(ctx.now()));
}
