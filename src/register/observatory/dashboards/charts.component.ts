// The dashboard's charts, for its page, its files and a dossier.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Block, Item } from '#kit/blocks/block.ts';
import { exactValue, valueText } from '#kit/blocks/value.ts';
import { createdIn } from '#register/actors/actors/active-years.rules.ts';
import { isPartialTotal } from '#register/actors/figures/lower-bounds.rules.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { addressOf } from '#register/actors/model/filters.rules.ts';
import type { Indicator } from '#register/actors/model/indicator.rules.ts';
import { addressWith } from '#register/actors/model/pictures.rules.ts';
import type { Href } from '../charts/drawing.component.tsx';
import { type Board, coverageBase, totalOf } from './dashboard.queries.ts';
import { type BoardLine, epciLines, facetLines, firstLines, withOwnTerms } from './dashboard.rules.ts';
import { fundingWords } from './funding.messages.ts';
import type { LeadingLines } from './leading.queries.ts';
import { dashboardWords } from './messages.ts';
import { dashboardExtra } from './request.rules.ts';

interface ChartItem extends Item {
  /** Its note in words, for a document. */
  readonly coverage?: string;
  /** It leaves companies out, which a document says with its value. */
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
  readonly shape: 'bars' | 'columns';
  readonly items: readonly ChartItem[];
  /** Counts that are not on its scale. */
  readonly apart?: readonly Item[];
}

type Props = { board: Board; leading: LeadingLines; lang: Lang; href: Href };

const communesMax = 9;
const yearsMax = 12;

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
    .map(
      ({ key, title, note, lines, isMain = false }): Chart => ({
        key,
        title,
        isMain,
        isGrouping: key !== 'par-stade',
        hasUsualNote: note === undefined,
        note: note ?? w.organisations,
        shape: 'bars',
        items: lines.map(({ key, label, count, unknown, filters }) => ({
          label: label[lang],
          value: exactValue(count, 'number'),
          isMissing: unknown,
          isPartial: unknown || key === 'others',
          ...(filters && { path: href(addressOf('/acteurs', { filters })) }),
        })),
      }),
    );
}

function indicatorCharts(props: Props): Chart[] {
  const { board, lang } = props;
  return board.indicators
    .filter((one) => board.numbers.totals.some((each) => each.code === one.code))
    .map((indicator): Chart => {
      const items = yearsShown(board, indicator.code).map((year) => indicatorItem(props, indicator, year));
      return {
        key: indicator.code,
        title: indicator.name[lang],
        // One year alone repeats its key figure.
        isMain: (indicator.type === 'headcount' || indicator.type === 'round') && items.length > 1,
        indicator,
        note: indicator.measure === 'money' ? '' : indicator.unit[lang],
        shape: 'columns',
        items,
      };
    })
    .filter(({ items }) => items.some(({ value }) => value.amount !== null));
}

function indicatorItem({ board, lang, href }: Props, indicator: Indicator, year: number): ChartItem {
  const w = inLang({ ...dashboardWords, raisedBy: territoryWords.raisedBy }, lang);
  const type = board.indicators.find(({ code }) => code === indicator.code)?.type ?? null;
  const total = totalOf(board, indicator.code, year);
  const { sum, known, expected, inBrackets } = total;
  const unit = indicator.measure === 'money' ? 'cents' : 'number';
  const base = coverageBase(board, total);
  const item = {
    label: periodLabel(indicator, year),
    note: `${known}/${formatNumber(base, lang)}`,
    path: href(behindAddress(board, indicator.code, year)),
    isHighlighted: year === board.year,
  };
  if (sum === null) return { ...item, value: exactValue(null, unit) };
  const isPartial = expected !== undefined;
  const covered =
    type === 'round'
      ? w.raisedBy(known)
      : w.coverage(known, formatNumber(known, lang), formatNumber(base, lang));
  return {
    ...item,
    value: { amount: Number(sum), unit, precision: isPartial || inBrackets ? 'atLeast' : 'exact' },
    coverage: isPartial ? `${covered}, ${w.incompleteYear}` : covered,
    // Few companies raise funds in a year, and an own indicator may concern few organisations.
    isMinimum: isPartialTotal(total, type === 'round' || type === null ? 0 : base),
    isMissing: isPartial,
    isPartial,
  };
}

function creationCharts({ board, lang, href }: Props): Chart[] {
  const w = inLang(dashboardWords, lang);
  const { spans, total } = board.numbers;
  const dated = spans.flatMap(({ from, count }) => (from === null ? [] : { from, count }));
  if (dated.length === 0) return [];
  const sumOf = (some: typeof dated): number => some.reduce((sum, { count }) => sum + count, 0);
  const years = lastYears(
    dated.map(({ from }) => from),
    board.year,
  );
  const [first = 0] = years;
  const items = years.map((year) => {
    const { created } = createdIn(spans, year);
    return {
      label: String(year),
      value: exactValue(created, 'number'),
      isHighlighted: year === board.year,
      ...(created > 0 && { path: href(behindAddress(board, 'creations', year)) }),
    };
  });
  const apart = [
    {
      label: w.beforeYear(first),
      value: exactValue(sumOf(dated.filter(({ from }) => from < first)), 'number'),
    },
    { label: w.undated, value: exactValue(createdIn(spans, first).unknown, 'number') },
  ].filter(({ value }) => value.amount);
  const note = w.coverage(sumOf(dated), formatNumber(sumOf(dated), lang), formatNumber(total, lang));
  return [{ key: 'creations', title: w.creations, isMain: false, note, shape: 'columns', items, apart }];
}

/** A chart in which nothing is known is left out. */
export function dashboardCharts(props: Props): Chart[] {
  return [...indicatorCharts(props), ...creationCharts(props), ...barCharts(props)];
}

export function dashboardBlock({ title, note, shape, items, apart = [] }: Chart, lang: Lang): Block {
  const remarks = apart.map(
    ({ label, value }) => `${dashboardWords.bar[lang](label, valueText(value, lang))}.`,
  );
  return { kind: 'chart', shape, items, title, caption: note, caveat: remarks.join(' ') };
}

/** The address of the list behind the number of a year. */
export function behindAddress(board: Board, code: string, year: number): string {
  return addressWith(`/acteurs/tableau/${code}`, board.asked, dashboardExtra(board.perimeter.token, year));
}

/** An academic year is written short: « 13-14 ». */
function periodLabel(indicator: Indicator, year: number): string {
  if (indicator.kind !== 'academic_year') return String(year);
  return `${String(year).slice(2)}-${String(year + 1).slice(2)}`;
}

/** The last of these years, and those between: a gap is a fact. They go on at least to `until`. */
function lastYears(years: readonly number[], until = 0): number[] {
  const last = Math.max(...years, until);
  const first = Math.max(Math.min(...years), last - yearsMax + 1);
  return Array.from({ length: last - first + 1 }, (_one, rank) => first + rank);
}

function yearsShown(board: Board, code: string): number[] {
  return lastYears(board.numbers.totals.filter((one) => one.code === code).map((one) => one.year));
}
