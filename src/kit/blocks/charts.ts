// The layout of charts and of the timeline.
import { readableShade } from '../base/colour.ts';
import type { BlockOf, Item, Period, Scale } from './block.ts';
import { dotsOf } from './dots.ts';
import {
  type Area,
  box,
  type ChartGroup,
  type Drawing,
  type DrawingStyle,
  heightOf,
  inGrid,
  inks,
  type Shape,
  stacked,
  toneColour,
  widest,
  widthOf,
  written,
} from './shapes.ts';
import { dotsLegend, itemText, joined, periodText } from './text.ts';
import { valueText } from './value.ts';

type Chart = BlockOf<'chart'>;

/** It always includes zero. */
export function chartScale({ items, scale }: Chart): Scale {
  const amounts = items.map((one) => one.value.amount ?? 0);
  const min = Math.min(0, ...amounts);
  const max = Math.max(0, ...amounts);
  return scale ?? { min, max: max > min ? max : 1, hasHighlight: items.some((one) => one.isHighlighted) };
}

/** Where an item's bar starts and how long it is, on an axis of that length. */
function span({ value }: Item, { min, max }: Scale, length: number): [start: number, length: number] {
  const unit = length / (max - min);
  const amount = value.amount ?? 0;
  return [(Math.min(0, amount) - min) * unit, amount === 0 ? 0 : Math.max(1.5, Math.abs(amount) * unit)];
}

function colouredItems(chart: Chart, { lang, highlight }: DrawingStyle): ChartGroup['items'] {
  const { hasHighlight } = chartScale(chart);
  return chart.items.map((one) => ({
    ...one,
    text: itemText(one, lang),
    colour: one.isHighlighted || !hasHighlight ? highlight : inks.grey,
  }));
}

/** In a card beside others, on a page. */
const isNarrow = (area: Area, size: number): boolean => area.h === Infinity && area.w < 30 * size;

/** Each label and its value, above a thin bar. */
function thinBars(chart: Chart, area: Area, style: DrawingStyle): Drawing {
  const { size } = style;
  const scale = chartScale(chart);
  return inGrid(colouredItems(chart, style), area, 1, 0.5 * size, (item, { x, y, w }) => {
    const textWidth = Math.min(0.55 * w, widest([item.text], size, true));
    const label = written(joined(item.label, item.note), { x, y, w: w - textWidth - 0.4 * size }, size, {
      isBold: item.isHighlighted ?? false,
    });
    const text = written(item.text, { x: x + w - textWidth, y, w: textWidth }, size, {
      isBold: true,
      align: 'right',
    });
    const top = Math.max(label.h, text.h) + 0.15 * size;
    const [start, length] = span(item, scale, w);
    const bar = box(
      { x: x + start, y: y + top, w: length, h: 0.6 * size },
      item.colour,
      Math.min(2, length / 2),
      item.isMissing,
    );
    return { height: top + 0.6 * size, shapes: [label, text, ...(length > 0 ? [bar] : [])] };
  });
}

export function bars(chart: Chart, area: Area, style: DrawingStyle): Drawing {
  const { size } = style;
  const items = colouredItems(chart, style);
  const scale = chartScale(chart);
  const labelWidth = Math.min(
    0.42 * area.w,
    widest(
      items.map((one) => joined(one.label, one.note)),
      size,
      true,
    ),
  );
  const textWidth = Math.min(
    0.28 * area.w,
    widest(
      items.map((one) => one.text),
      size,
      true,
    ),
  );
  if (isNarrow(area, size) && labelWidth >= 0.42 * area.w) return thinBars(chart, area, style);
  const left = area.x + labelWidth + size;
  // A few bars on a slide are thicker.
  const spare = Number.isFinite(area.h) ? area.h / items.length - 0.5 * size : 0;
  const thickness = Math.max(1.5 * size, Math.min(2.4 * size, spare));
  const { height, shapes } = inGrid(items, area, 1, 0.45 * size, (item, row) => {
    const label = joined(item.label, item.note);
    const isBold = item.isHighlighted ?? false;
    const [start, w] = span(item, scale, area.w - labelWidth - textWidth - 1.5 * size);
    const bar = { x: left + start, y: row.y + row.h / 2 - 0.43 * thickness, w, h: 0.86 * thickness };
    return {
      height: Math.max(
        thickness,
        heightOf(label, size, labelWidth, isBold),
        heightOf(item.text, size, textWidth, isBold),
      ),
      shapes: [
        { ...written(label, { ...row, w: labelWidth }, size, { isBold }), link: item.path },
        ...(w > 0 ? [box(bar, item.colour, Math.min(3, w / 2), item.isMissing)] : []),
        written(item.text, { ...row, x: bar.x + w + 0.4 * size, w: textWidth }, size, { isBold }),
      ],
    };
  });
  return {
    height,
    shapes: [{ ...area, h: height, kind: 'chart', shape: 'bars', items, scale, size, shapes }],
  };
}

/** They become bars where their texts would not fit side by side. */
function columns(chart: Chart, area: Area, style: DrawingStyle): Drawing {
  const { size } = style;
  const items = colouredItems(chart, style);
  const scale = chartScale(chart);
  const step = Math.min(10 * size, area.w / items.length);
  const w = step - 0.2 * size;
  const words = items.flatMap((one) => `${one.label} ${one.text}`.split(' '));
  if (widest(words, size, true) > w) return bars(chart, area, style);
  const above = Math.max(...items.map((one) => heightOf(one.text, size, w, true))) + 0.2 * size;
  const under = (
    { label, note, isHighlighted: isBold = false }: Item,
    x: number,
    y: number,
  ): Drawing<Shape> =>
    stacked(
      [
        [label, size, { isBold, align: 'center' }],
        [note, 0.75 * size, { colour: inks.soft, align: 'center' }],
      ],
      { x, y, w },
    );
  const below = Math.max(...items.map((one) => under(one, 0, 0).height)) + 0.4 * size;
  const length = Math.max(4 * size, Math.min(10 * size, area.h - above - below - 1));
  const base = area.y + above + length;
  const shapes = items.flatMap((item, at) => {
    const [start, h] = span(item, scale, length);
    const x = area.x + at * step;
    const y = base - start - h;
    const text = { isBold: item.isHighlighted ?? false, align: 'center' } as const;
    return [
      ...under(item, x, base + 0.4 * size).shapes.map((one, line) =>
        line === 0 ? { ...one, link: item.path } : one,
      ),
      ...(h > 0
        ? [box({ x: x + 0.12 * w, y, w: 0.76 * w, h }, item.colour, Math.min(3, h / 2), item.isMissing)]
        : []),
      written(item.text, { x, y: y - above, w, h: above - 0.1 * size }, size, { ...text, valign: 'bottom' }),
    ];
  });
  const frame = { ...area, w: step * items.length, h: above + length + below };
  return {
    height: frame.h,
    shapes: [{ ...frame, kind: 'chart', shape: 'columns', items, scale, size, shapes }],
  };
}

/** One bar and its legend. The legend gives the values that do not fit in the bar. */
function parts(chart: Chart, area: Area, { lang, size, highlight }: DrawingStyle): Drawing {
  const amountOf = (one: Item): number => Math.max(0, one.value.amount ?? 0);
  const total = chart.items.reduce((sum, one) => sum + amountOf(one), 0) || 1;
  const lengthOf = (one: Item): number => (area.w * amountOf(one)) / total;
  const items = chart.items.map((one, rank) => {
    const text = itemText(one, lang);
    const fill = one.isHighlighted ? readableShade(highlight, '#000000', [inks.white]) : toneColour(rank);
    const isInside = !one.isMissing && widthOf(text, size, true) + 0.4 * size <= lengthOf(one);
    return { ...one, colour: one.isMissing ? inks.alert : fill, text: isInside ? text : '' };
  });
  const bar = { ...area, h: 2.6 * size };
  let x = area.x;
  const shapes = items.filter(amountOf).flatMap((item) => {
    const part = { ...bar, x, w: Math.max(1, lengthOf(item) - 2) };
    x += lengthOf(item);
    const text = written(item.text, part, size, { isBold: true, colour: inks.white, align: 'center' });
    return [box(part, item.colour, 0, item.isMissing), text];
  });
  const under = { ...area, y: area.y + bar.h + 0.7 * size };
  const legend = inGrid(items, under, area.w > 56 * size ? 3 : 2, 0.3 * size, (item, cell) => {
    const words = joined(item.label, item.note, item.text ? '' : itemText(item, lang));
    const colour = item.isMissing ? inks.alert : inks.text;
    const text = written(words, { x: cell.x + 1.2 * size, y: cell.y, w: cell.w - 1.6 * size }, size, {
      colour,
      valign: 'top',
    });
    const swatch = { x: cell.x, y: cell.y + 0.2 * size, w: 0.8 * size, h: 0.8 * size };
    return { height: text.h, shapes: [box(swatch, item.colour, 0, item.isMissing), text] };
  });
  return {
    height: under.y - area.y + legend.height,
    shapes: [
      { ...bar, kind: 'chart', shape: 'parts', items, scale: { min: 0, max: total }, size, shapes },
      ...legend.shapes,
    ],
  };
}

function steps({ items }: Chart, area: Area, { lang, size }: DrawingStyle): Drawing {
  const head = items.some((one) => one.note) ? 0.36 * area.w : area.w;
  return inGrid(items, area, 1, 0.35 * size, (item, row, rank) => {
    const title = `${itemText(item, lang)} ${item.label}`.trim();
    const left = { ...row, x: row.x + 0.7 * size, w: head - 1.4 * size };
    const right = { ...row, x: left.x + head, w: row.w - head - 1.4 * size };
    const note = item.note ?? '';
    if (isNarrow(area, size)) {
      const white = { colour: inks.white };
      const inner = { x: left.x, y: row.y + 0.45 * size, w: row.w - 1.4 * size };
      const texts = stacked(
        [
          [title, size, { ...white, isBold: true }],
          [note, 0.9 * size, white],
        ],
        inner,
      );
      return {
        height: texts.height + 0.8 * size,
        shapes: [box(row, toneColour(rank), 0.35 * size), ...texts.shapes],
      };
    }
    return {
      height: 1.2 * size + Math.max(heightOf(title, size, left.w, true), heightOf(note, 0.9 * size, right.w)),
      shapes: [
        box(row, inks.pale, 0.35 * size),
        box({ ...row, w: head }, toneColour(rank), 0.35 * size),
        written(title, left, size, { isBold: true, colour: inks.white }),
        written(note, right, 0.9 * size),
      ],
    };
  });
}

function dots(chart: Chart, area: Area, { lang, size, highlight }: DrawingStyle): Drawing {
  const [count = 0, total = 0] = chart.items.map((one) => one.value.amount ?? 0);
  const { lit, all } = dotsOf({ count, total });
  const perRow = all <= 20 ? 10 : isNarrow(area, size) ? 14 : 20;
  const step = Math.min(area.w / perRow, (all > 20 ? 2.2 : 4) * size);
  const circles = Array.from({ length: all }, (_, at) => {
    const corner = { x: area.x + (at % perRow) * step, y: area.y + Math.floor(at / perRow) * step };
    return box({ ...corner, w: 0.82 * step, h: 0.82 * step }, at < lit ? highlight : inks.grey, 0.41 * step);
  });
  const top = Math.ceil(all / perRow) * step + 0.3 * size;
  const legend = stacked([[dotsLegend(chart, lang), size, { isBold: true }]], { ...area, y: area.y + top });
  return { height: top + legend.height, shapes: [...circles, ...legend.shapes] };
}

export function chart(block: Chart, area: Area, style: DrawingStyle): Drawing {
  if (block.items.length === 0) return { height: 0, shapes: [] };
  return { bars, columns, parts, steps, dots }[block.shape](block, area, style);
}

/** In years, from the start of its first month to the end of its last. */
export function yearsOf({ start, end }: Period): [from: number, to: number] | null {
  if (start === null || end === null) return null;
  const [firstYear = 0, firstMonth = 1] = start.split('-').map(Number);
  const [lastYear = 0, lastMonth = 12] = end.split('-').map(Number);
  return [firstYear + (firstMonth - 1) / 12, lastYear + lastMonth / 12];
}

/** Whole years. Without any date, it has none. */
export function timelineScale({ items, scale }: Pick<BlockOf<'timeline'>, 'items' | 'scale'>): Scale {
  const years = items.flatMap((one) => yearsOf(one) ?? []);
  if (years.length === 0) return scale ?? { min: 0, max: 0 };
  return scale ?? { min: Math.floor(Math.min(...years)), max: Math.ceil(Math.max(...years)) };
}

export function timeline(block: BlockOf<'timeline'>, area: Area, { lang, size }: DrawingStyle): Drawing {
  const { min, max } = timelineScale(block);
  const amountOf = ({ value }: Period): string => (value ? valueText(value, lang) : '');
  const labelWidth = Math.min(
    0.4 * area.w,
    widest(
      block.items.map((one) => one.label),
      size,
      true,
    ),
  );
  const amountWidth = Math.min(0.22 * area.w, widest(block.items.map(amountOf), size));
  const axis = { x: area.x + labelWidth + 0.7 * size, w: area.w - labelWidth - amountWidth - 1.4 * size };
  const xOf = (year: number): number => axis.x + (axis.w * (year - min)) / (max - min);
  const top = max > min ? 1.6 * size : 0;
  const rows = inGrid(block.items, { ...area, y: area.y + top }, 1, 0.45 * size, (item, row) => {
    const years = yearsOf(item);
    const amount = written(
      amountOf(item),
      { ...row, x: area.x + area.w - amountWidth, w: amountWidth },
      size,
      { align: 'right' },
    );
    const dates = years ? '' : periodText(item, lang);
    const bar = years && {
      x: xOf(years[0]),
      y: row.y + row.h / 2 - 0.6 * size,
      w: Math.max(2, xOf(years[1]) - xOf(years[0])),
      h: 1.2 * size,
    };
    return {
      height: Math.max(
        1.5 * size,
        heightOf(item.label, size, labelWidth, true),
        heightOf(dates, 0.85 * size, axis.w - size),
        heightOf(amount.text, size, amountWidth),
      ),
      shapes: [
        written(item.label, { ...row, w: labelWidth }, size, { isBold: true }),
        bar
          ? box(bar, toneColour(item.tone ?? 0), Math.min(3, bar.w / 2))
          : written(dates, { ...row, x: axis.x + 0.3 * size, w: axis.w - size }, 0.85 * size, {
              colour: inks.soft,
            }),
        amount,
      ],
    };
  });
  const marks: Shape[] = [];
  const every = Math.ceil((2.8 * size * (max - min)) / axis.w);
  for (let year = min; year < max; year += every)
    marks.push(
      written(String(year), { x: xOf(year), y: area.y, w: 2.6 * size }, size, { colour: inks.soft }),
      box({ x: xOf(year), y: area.y + top, w: 0.75, h: rows.height }, inks.line),
    );
  return { height: top + rows.height, shapes: [...marks, ...rows.shapes] };
}
