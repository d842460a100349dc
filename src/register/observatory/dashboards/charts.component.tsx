// The dashboard's charts. Each can be drawn alone, at any width.

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { createdIn } from '#register/actors/actors/active-years.rules.ts';
import { isPartialTotal } from '#register/actors/figures/lower-bounds.rules.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { asMinimum, type FigureTotal, sumSaid, sumShort } from '#register/actors/figures/totals.rules.ts';
import { addressOf } from '#register/actors/model/filters.rules.ts';
import { type Indicator, periodSaid } from '#register/actors/model/indicator.rules.ts';
import type { Href, Sketch } from '../charts/drawing.component.tsx';
import { type Board, coverageBase, totalOf } from './dashboard.queries.ts';
import { type BoardLine, epciLines, facetLines, firstLines, withOwnTerms } from './dashboard.rules.ts';
import {
  type Bar,
  BarBlock,
  barsHeight,
  behindAddress,
  type Column,
  ColumnBlock,
  columnsHeight,
} from './drawing.component.tsx';
import { fundingWords } from './funding.messages.ts';
import type { LeadingLines } from './leading.queries.ts';
import { dashboardWords } from './messages.ts';

/** A bar or a column as plain values. */
interface ChartValue {
  readonly label: string;
  readonly text: string;
  readonly value: number | null;
  readonly note: string;
  /** The true value may be higher. */
  readonly isMinimum?: boolean;
  /** It stands for several groups, for an unknown one, or for a year that is not whole. No title quotes it. */
  readonly isPartial?: boolean;
}

export interface Chart {
  /** In `?graphique=`, and in the name of its file. */
  readonly key: string;
  readonly title: string;
  /** Shown before the fold. */
  readonly isMain: boolean;
  /** Of a yearly total. Any other chart counts organisations. */
  readonly indicator?: Indicator;
  /** Its title is only what the organisations are grouped by, such as « Par commune ». */
  readonly isGrouping?: boolean;
  /** Its note says no more than that it counts organisations. */
  readonly hasUsualNote?: boolean;
  readonly note: string;
  readonly height: number;
  values(): ChartValue[];
  draw(at: { x: number; y: number; width: number }): VNode;
}

type Props = { board: Board; leading: LeadingLines; lang: Lang; href: Href };

export const chartWidth = 540;
const gap = 40;
const communesMax = 9;
const yearsMax = 40;
const indicatorYears = 12;

function barCharts({ board, leading, lang, href }: Props): Chart[] {
  const w = inLang(dashboardWords, lang);
  const { groups, terms, total } = board.numbers;
  const facet = (name: keyof typeof groups): BoardLine[] => facetLines(name, groups[name], board.filters);
  const communes = firstLines(facet('commune'), communesMax, (count) => ({
    fr: dashboardWords.others.fr(String(count)),
    en: dashboardWords.others.en(String(count)),
  }));
  const epcis = firstLines(epciLines(groups.commune, board.filters), communesMax, (count) => ({
    fr: dashboardWords.otherGroups.fr(count),
    en: dashboardWords.otherGroups.en(count),
  }));
  const staged = leading.stages.reduce((sum, one) => sum + one.count, 0);
  const stagesNote = w.coverage(staged, formatNumber(staged, lang), formatNumber(total, lang));
  return [
    { key: 'par-domaine', title: w.byDomain, note: w.several, lines: leading.sectors, isMain: true },
    { key: 'par-commune', title: w.byCommune, lines: communes, isMain: true },
    { key: 'par-type', title: w.byKind, lines: withOwnTerms('kind', facet('kind'), terms) },
    { key: 'par-stade', title: fundingWords.companiesByStage[lang], note: stagesNote, lines: leading.stages },
    { key: 'par-intercommunalite', title: w.byEpci, lines: epcis },
    { key: 'par-couche', title: w.byLayer, lines: facet('layer') },
  ]
    .filter(({ lines }) => lines.some((one) => !one.unknown))
    .map(({ key, title, note: ownNote, lines, isMain = false }): Chart => {
      const note = ownNote ?? w.organisations;
      const bars = lines.map((line) => barOf(line, lang, href));
      return {
        key,
        title,
        isMain,
        isGrouping: key !== 'par-stade',
        hasUsualNote: ownNote === undefined,
        note,
        height: barsHeight(bars),
        values: () =>
          bars.map(({ key, label, text, count, unknown }) => ({
            label,
            text,
            value: count,
            note: '',
            isPartial: unknown || key === 'others',
          })),
        draw: (at) => <BarBlock {...at} title={title} note={note} bars={bars} />,
      };
    });
}

function yearCharts({ board, lang, href }: Props): Chart[] {
  const w = inLang(dashboardWords, lang);
  const { spans, totals, total } = board.numbers;
  const dated = spans.reduce((sum, one) => (one.from === null ? sum : sum + one.count), 0);
  const ofIndicators = board.indicators
    .filter((one) => totals.some((each) => each.code === one.code))
    .map((indicator) => ({
      key: indicator.code,
      title: indicator.name[lang],
      isMain: indicator.type === 'headcount' || indicator.type === 'round',
      indicator,
      note: indicator.unit[lang],
      columns: indicatorColumns(board, indicator, lang, href),
      values: () => indicatorValues(board, indicator, lang),
    }));
  const createdColumns = creations(board, lang, href);
  const created = {
    key: 'creations',
    title: w.creations,
    isMain: false,
    note: w.coverage(dated, formatNumber(dated, lang), formatNumber(total, lang)),
    columns: createdColumns,
    values: () => creationValues(board, createdColumns, lang),
  };
  return [...ofIndicators, created]
    .filter(({ columns }) => columns.some((one) => one.height !== null))
    .map(({ note, columns, ...chart }) => ({
      ...chart,
      // One year alone repeats its key figure.
      isMain: chart.isMain && columns.length > 1,
      note,
      height: columnsHeight,
      draw: (at) => <ColumnBlock {...at} title={chart.title} note={note} columns={columns} stepMax={110} />,
    }));
}

/** A chart in which nothing is known is left out. */
export function dashboardCharts(props: Props): Chart[] {
  return [...yearCharts(props), ...barCharts(props)];
}

export function chartSketch(chart: Chart, width: number): Sketch {
  const { height, title } = chart;
  const node = (
    <svg class="picture" viewBox={`0 0 ${width} ${height}`} aria-label={title}>
      {chart.draw({ x: 0, y: -1, width })}
    </svg>
  );
  return { width, height, node };
}

/** Every chart in one picture, two in a row. */
export function dashboardSketch(charts: readonly Chart[], lang: Lang): Sketch | null {
  if (charts.length === 0) return null;
  const width = 2 * chartWidth + gap;
  const blocks: VNode[] = [];
  let height = 1;
  for (let first = 0; first < charts.length; first += 2) {
    const row = charts.slice(first, first + 2);
    for (const [side, chart] of row.entries())
      blocks.push(chart.draw({ x: side * (chartWidth + gap), y: height, width: chartWidth }));
    height += Math.max(...row.map((one) => one.height)) + gap;
  }
  const node = (
    <svg class="picture" viewBox={`0 0 ${width} ${height}`} aria-label={dashboardWords.caption[lang]}>
      {blocks}
    </svg>
  );
  return { width, height, node };
}

function barOf(line: BoardLine, lang: Lang, href: Href): Bar {
  const text = formatNumber(line.count, lang);
  return {
    key: line.key,
    label: line.label[lang],
    count: line.count,
    text,
    said: dashboardWords.bar[lang](line.label[lang], text),
    href: line.filters === null ? null : href(addressOf('/acteurs', { filters: line.filters })),
    unknown: line.unknown,
  };
}

function creations(board: Board, lang: Lang, href: Href): Column[] {
  const { spans } = board.numbers;
  const told = spans.flatMap((one) => (one.from === null ? [] : [one.from]));
  if (told.length === 0) return [];
  const last = Math.max(...told, board.year);
  const first = Math.max(Math.min(...told), last - yearsMax + 1);
  const years = Array.from({ length: last - first + 1 }, (_one, rank) => first + rank);
  const counts = years.map((year) => createdIn(spans, year).created);
  const most = Math.max(1, ...counts);
  return years.map((year, rank) => {
    const count = counts[rank] ?? 0;
    return {
      year,
      label: String(year),
      height: count / most,
      text: count === 0 ? '' : formatNumber(count, lang),
      coverage: '',
      said: dashboardWords.bar[lang](String(year), formatNumber(count, lang)),
      href: count === 0 ? null : href(behindAddress(board, 'creations', year)),
      chosen: year === board.year,
    };
  });
}

function indicatorColumns(board: Board, indicator: Indicator, lang: Lang, href: Href): Column[] {
  const years = yearsShown(board, indicator.code);
  const totals = years.map((year) => totalOf(board, indicator.code, year));
  const most = Math.max(...totals.map((one) => Math.abs(Number(one.expected ?? one.sum ?? 0))), 1);
  return totals.map((total) => ({
    year: total.year,
    label: periodLabel(indicator, total.year),
    height: total.sum === null ? null : Math.max(0, Number(total.sum)) / most,
    expectedHeight: total.expected === undefined ? undefined : Number(total.expected) / most,
    text: columnText(total, indicator, lang),
    coverage: `${total.known}/${formatNumber(coverageBase(board, total), lang)}`,
    said: columnSaid(total, indicator, board, lang),
    href: href(behindAddress(board, indicator.code, total.year)),
    chosen: total.year === board.year,
  }));
}

/** The last years, after one line without a bar for all the earlier ones. */
function creationValues({ numbers: { spans } }: Board, columns: readonly Column[], lang: Lang): ChartValue[] {
  const years = columns.slice(-indicatorYears).map(({ year }) => year);
  const [first = 0] = years;
  const earlier = spans.reduce(
    (sum, { from, count }) => (from !== null && from < first ? sum + count : sum),
    0,
  );
  const { unknown } = createdIn(spans, first);
  const line = (label: string, value: number): ChartValue => ({
    label,
    text: formatNumber(value, lang),
    value,
    note: '',
  });
  return [
    ...(earlier > 0 ? [{ ...line(dashboardWords.beforeYear[lang](first), earlier), value: null }] : []),
    ...years.map((year) => line(String(year), createdIn(spans, year).created)),
    ...(unknown > 0 ? [{ ...line(dashboardWords.undated[lang], unknown), value: null }] : []),
  ];
}

function indicatorValues(board: Board, indicator: Indicator, lang: Lang): ChartValue[] {
  const w = inLang({ ...dashboardWords, raisedBy: territoryWords.raisedBy }, lang);
  const type = board.indicators.find(({ code }) => code === indicator.code)?.type ?? null;
  const isFunds = type === 'round';
  return yearsShown(board, indicator.code).map((year) => {
    const total = totalOf(board, indicator.code, year);
    const { sum, known, expected } = total;
    const label = periodLabel(indicator, year);
    if (sum === null) return { label, text: sumSaid(null, indicator, lang), value: null, note: '' };
    const all = formatNumber(coverageBase(board, total), lang);
    const covered = isFunds ? w.raisedBy(known) : w.coverage(known, formatNumber(known, lang), all);
    return {
      label,
      text: sumShort(sum, indicator.measure, lang),
      // Few companies raise funds in a year, and an own indicator may concern few organisations.
      isMinimum: isPartialTotal(total, isFunds || type === null ? 0 : coverageBase(board, total)),
      isPartial: expected !== undefined,
      value: Number(sum),
      note: expected === undefined ? covered : `${covered}, ${w.incompleteYear}`,
    };
  });
}

function columnText({ sum, expected, inBrackets }: FigureTotal, { measure }: Indicator, lang: Lang): string {
  if (sum === null) return '';
  return `${expected === undefined && !inBrackets ? '' : '≥'}${sumShort(sum, measure, lang).replace(/\s?€/, '')}`;
}

function columnSaid(total: FigureTotal, indicator: Indicator, board: Board, lang: Lang): string {
  const number = (count: number) => formatNumber(count, lang);
  const period = periodSaid(indicator.kind, String(total.year), lang);
  const mark = total.expected === undefined ? '' : `, ${dashboardWords.incompleteYear[lang]}`;
  const covered = dashboardWords.coverage[lang](
    total.known,
    number(total.known),
    number(coverageBase(board, total)),
  );
  return `${dashboardWords.bar[lang](period, asMinimum(sumSaid(total.sum, indicator, lang), total, lang))}, ${covered}${mark}`;
}

/** An academic year is written short: « 13-14 ». */
function periodLabel(indicator: Indicator, year: number): string {
  if (indicator.kind !== 'academic_year') return String(year);
  return `${String(year).slice(2)}-${String(year + 1).slice(2)}`;
}

/** The last years that hold a figure, and those between: a gap is a fact. */
function yearsShown(board: Board, code: string): number[] {
  const told = board.numbers.totals.filter((one) => one.code === code).map((one) => one.year);
  const last = Math.max(...told);
  const first = Math.max(Math.min(...told), last - indicatorYears + 1);
  return Array.from({ length: last - first + 1 }, (_one, rank) => first + rank);
}
