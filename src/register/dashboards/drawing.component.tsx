import type { ComponentChildren } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { createdIn } from '../actors/active-years.rules.ts';
import type { Href, Sketch } from '../charts/drawing.component.tsx';
import { fitted, textWidth } from '../charts/placement.rules.ts';
import { asMinimum, type FigureTotal, sumSaid, sumShort } from '../figures/totals.rules.ts';
import { addressOf } from '../model/filters.rules.ts';
import { type Indicator, periodSaid } from '../model/indicator.rules.ts';
import { addressWith } from '../model/pictures.rules.ts';
import { type Board, coverageBase, totalOf } from './dashboard.queries.ts';
import {
  type BoardLine,
  epciLines,
  facetLines,
  firstLines,
  usesLayers,
  withOwnTerms,
} from './dashboard.rules.ts';
import { fundingWords } from './funding.messages.ts';
import type { LeadingLines } from './leading.queries.ts';
import { dashboardWords } from './messages.ts';
import { dashboardExtra } from './request.rules.ts';

/** Rows of bars: a label, a bar from zero, a count. What is not known is a dashed bar, last. */
export interface Bar {
  readonly key: string;
  readonly label: string;
  readonly count: number;
  readonly text: string;
  readonly said: string;
  readonly href: string | null;
  readonly unknown: boolean;
}

const rowHeight = 24;
const head = 34;
const labels = 196;

export function barsHeight(bars: readonly Bar[]): number {
  return head + bars.length * rowHeight;
}

type BarsProps = { x: number; y: number; width: number; title: string; note: string; bars: readonly Bar[] };

export function BarBlock({ x, y, width, title, note, bars }: BarsProps) {
  const most = Math.max(1, ...bars.map((one) => one.count));
  const room = width - labels - 56;
  return (
    <g>
      <BlockHead {...{ x, y, width, title, note }} />
      {bars.map((bar, rank) => {
        const top = y + head + rank * rowHeight;
        const label = fitted(bar.label, 12, labels - 14);
        const long = Math.max(bar.count === 0 ? 0 : 2, (bar.count / most) * room);
        return (
          <Linked key={bar.key} href={bar.href} said={bar.said} shown={`${label} ${bar.text}`}>
            <text x={x + labels - 10} y={top + 14} text-anchor="end">
              {label}
            </text>{' '}
            <rect
              class={bar.unknown ? 'p-unknown' : 'p-begun'}
              x={x + labels}
              y={top + 2}
              width={long}
              height={16}
            />
            <text class="p-count" x={x + labels + long + 8} y={top + 15}>
              {bar.text}
            </text>
          </Linked>
        );
      })}
    </g>
  );
}

/** One year of a column block; `height` is between 0 and 1, null where nothing is known. */
export interface Column {
  readonly year: number;
  readonly label: string;
  readonly height: number | null;
  /** For an incomplete year, the height of a dashed box that stands for the missing figures. */
  readonly expectedHeight?: number | undefined;
  readonly text: string;
  /** Below the year: for how many it is known. */
  readonly coverage: string;
  readonly said: string;
  readonly href: string | null;
  readonly chosen: boolean;
}

export const columnsHeight = 216;
const plot = 120;

type ColumnsProps = {
  x: number;
  y: number;
  width: number;
  title: string;
  note: string;
  columns: readonly Column[];
};

/** A column by year, from zero; the year chosen in the warm colour. */
export function ColumnBlock({ x, y, width, title, note, columns }: ColumnsProps) {
  const step = Math.min(64, width / Math.max(1, columns.length));
  const line = y + head + 22 + plot;
  // Words need room: where years are many, only some are written.
  const every = Math.max(1, Math.ceil(34 / step));
  const values = step >= 44 || columns.every((one) => one.text.length <= 2);
  return (
    <g>
      <BlockHead {...{ x, y, width, title, note }} />
      <line class="p-axis" x1={x} x2={x + width} y1={line} y2={line} />
      {columns.map((one, rank) => {
        const left = x + rank * step;
        const tall = one.height === null ? 0 : Math.max(one.height > 0 ? 2 : 0, one.height * plot);
        const dashed = (one.expectedHeight ?? 0) * plot;
        const value = values || one.chosen ? one.text : '';
        const near = columns.some(
          (each) => each.chosen && each !== one && Math.abs(each.year - one.year) < every,
        );
        const year = one.chosen || (one.year % every === 0 && !near) ? one.label : '';
        const coverage = step >= 30 ? one.coverage : '';
        const shown = [value, year, coverage].filter((each) => each !== '').join(' ');
        return (
          <Linked key={one.year} href={one.href} said={one.said} shown={shown}>
            {dashed > 0 && (
              <rect
                class="p-unknown"
                x={left + 4}
                y={line - dashed}
                width={Math.max(2, step - 8)}
                height={dashed}
              />
            )}
            {one.height === null ? (
              <rect class="p-unknown" x={left + 4} y={line - 14} width={Math.max(2, step - 8)} height={14} />
            ) : (
              <rect
                class={one.chosen ? 'p-ended' : 'p-begun'}
                x={left + (step > 12 ? 4 : 1)}
                y={line - tall}
                width={Math.max(2, step - (step > 12 ? 8 : 2))}
                height={tall}
              />
            )}
            {value !== '' && (
              <text
                class="p-small"
                x={left + step / 2}
                y={line - (one.height === null ? 14 : Math.max(tall, dashed)) - 5}
                text-anchor="middle"
              >
                {value}
              </text>
            )}{' '}
            {year !== '' && (
              <text
                class={one.chosen ? undefined : 'p-note'}
                x={left + step / 2}
                y={line + 17}
                text-anchor="middle"
              >
                {year}
              </text>
            )}{' '}
            {coverage !== '' && (
              <text class="p-small p-note" x={left + step / 2} y={line + 33} text-anchor="middle">
                {coverage}
              </text>
            )}
          </Linked>
        );
      })}
    </g>
  );
}

function BlockHead({ x, y, width, title, note }: Omit<BarsProps, 'bars'>) {
  return (
    <g>
      <line class="p-axis" x1={x} x2={x + width} y1={y} y2={y} />
      <text class="p-head" x={x} y={y + 20}>
        {fitted(title, 15, width - (note === '' ? 0 : textWidth(note, 12) + 12))}
      </text>
      {note !== '' && (
        <text class="p-note" x={x + width} y={y + 20} text-anchor="end">
          {note}
        </text>
      )}
    </g>
  );
}

/** A mark that leads somewhere: its name begins with the words that it shows, as speech commands need. */
function Linked({ href, said, shown, children }: LinkedProps) {
  if (href === null)
    return (
      <g>
        <title>{said}</title>
        {children}
      </g>
    );
  return (
    <a href={href} aria-label={`${shown}, ${said}`}>
      {children}
    </a>
  );
}

interface LinkedProps {
  readonly href: string | null;
  readonly said: string;
  readonly shown: string;
  readonly children: ComponentChildren;
}

const width = 1120;
const half = 540;
const right = width - half;
const gap = 26;
const communesMax = 9;
const yearsMax = 40;
const indicatorYears = 12;

type Props = { board: Board; leading: LeadingLines; lang: Lang; href: Href };

/** The blocks of bars on the left, and those on the right. */
function barSides({ board, leading, lang, href }: Props): Pick<BarsProps, 'title' | 'note' | 'bars'>[][] {
  const w = inLang(dashboardWords, lang);
  const { groups, terms } = board.numbers;
  const bars = (lines: readonly BoardLine[]): Bar[] => lines.map((line) => barOf(line, lang, href));
  const facet = (name: keyof typeof groups): BoardLine[] => facetLines(name, groups[name], board.filters);
  const communes = firstLines(facet('commune'), communesMax, (count) => ({
    fr: dashboardWords.others.fr(String(count)),
    en: dashboardWords.others.en(String(count)),
  }));
  const epcis = firstLines(epciLines(groups.commune, board.filters), communesMax, (count) => ({
    fr: dashboardWords.otherGroups.fr(count),
    en: dashboardWords.otherGroups.en(count),
  }));
  const known = leading.stages.reduce((sum, one) => sum + one.count, 0);
  const note = w.coverage(known, formatNumber(known, lang), formatNumber(board.numbers.total, lang));
  const stages = { title: fundingWords.companiesByStage[lang], note, bars: bars(leading.stages) };
  return [
    [
      { title: w.byKind, note: '', bars: bars(withOwnTerms('kind', facet('kind'), terms)) },
      { title: w.byEpci, note: '', bars: bars(epcis) },
      { title: w.byCommune, note: '', bars: bars(communes) },
    ],
    [
      ...(usesLayers(groups) ? [{ title: w.byLayer, note: '', bars: bars(facet('layer')) }] : []),
      { title: w.byDomain, note: w.several, bars: bars(leading.sectors) },
      ...(stages.bars.length > 0 ? [stages] : []),
    ],
  ];
}

/** The numbers of a perimeter as bars and columns, as a yearbook prints them: each leads to the list behind it. */
export function dashboardSketch({ board, leading, lang, href }: Props): Sketch | null {
  if (board.numbers.total === 0) return null;
  const w = inLang(dashboardWords, lang);
  const { numbers } = board;
  const sides = barSides({ board, leading, lang, href });
  const placed = sides.map((blocks, side) => {
    let y = 1;
    return blocks.map((block) => {
      const at = { ...block, x: side * right, y };
      y += barsHeight(block.bars) + gap;
      return at;
    });
  });
  const under = Math.max(...placed.flat().map((one) => one.y + barsHeight(one.bars) + gap));
  const charts = board.indicators.filter((one) => numbers.totals.some((each) => each.code === one.code));
  const height = under + (1 + Math.ceil(charts.length / 2)) * (columnsHeight + gap);
  const created = creations(board, lang, href);
  const known = numbers.spans.reduce((sum, one) => (one.from === null ? sum : sum + one.count), 0);
  const node = (
    <svg class="picture" data-wide="yes" viewBox={`0 0 ${width} ${height}`} aria-label={w.caption}>
      {placed.flat().map((one) => (
        <BarBlock key={one.title} {...one} width={half} />
      ))}
      <ColumnBlock
        x={0}
        y={under}
        width={width}
        title={w.creations}
        note={w.creationsNote(formatNumber(known, lang), formatNumber(numbers.total, lang))}
        columns={created}
      />
      {charts.map((indicator, rank) => (
        <ColumnBlock
          key={indicator.code}
          x={(rank % 2) * right}
          y={under + (1 + Math.floor(rank / 2)) * (columnsHeight + gap)}
          width={half}
          title={indicator.name[lang]}
          note={indicator.unit[lang]}
          columns={indicatorColumns(board, indicator, lang, href)}
        />
      ))}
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

/** The address of the list behind the number of a year. */
export function behindAddress(board: Board, code: string, year: number): string {
  return addressWith(`/acteurs/tableau/${code}`, board.asked, dashboardExtra(board.perimeter.token, year));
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
