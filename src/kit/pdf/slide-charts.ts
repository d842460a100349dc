// A slide's chart as boxes and texts, for the formats that have no charts of their own.
import { barLengths } from './pdf-document.ts';
import {
  box,
  type ChartShape,
  type DrawnSlide,
  fittingSize,
  inGrid,
  inks,
  type Shape,
  widthOf,
  written,
} from './slide-shapes.ts';

export function barColours({ items, colour }: ChartShape): string[] {
  const hasHighlight = items.some((one) => one.isHighlighted);
  return items.map((one) => (one.isHighlighted || !hasHighlight ? colour : inks.grey));
}

function bars(chart: ChartShape): Shape[] {
  const { items } = chart;
  const [lengths, colours] = [barLengths(items), barColours(chart)];
  const widest = (texts: readonly string[]): number =>
    16 + Math.max(...texts.map((text) => widthOf(text, 22, true)));
  const labels = items.map((one) => one.label);
  const left = Math.min(0.4 * chart.w, widest(labels));
  const right = Math.min(0.3 * chart.w, widest(items.map((one) => one.text)));
  return inGrid(items, chart, 1, 2, 96).flatMap(
    ([{ label, text, isHighlighted: isBold = false }, row], at) => {
      const size = fittingSize(labels, { w: left - 14, h: row.h }, 22);
      const w = (lengths[at] ?? 0) * (chart.w - left - right);
      return [
        ...written(label, { ...row, w: left - 10 }, size, { isBold }),
        box({ x: row.x + left, y: row.y + 0.16 * row.h, w, h: 0.68 * row.h }, colours[at] ?? inks.grey, 3),
        ...written(text, { ...row, x: row.x + left + w + 10, w: right - 10 }, 22, { isBold }),
      ];
    },
  );
}

function columns(chart: ChartShape): Shape[] {
  const [lengths, colours] = [barLengths(chart.items), barColours(chart)];
  const area = { ...chart, w: Math.min(chart.w, 240 * chart.items.length) };
  return inGrid(chart.items, area, chart.items.length, 32).flatMap(
    ([{ label, text, isHighlighted: isBold = false }, cell], at) => {
      const [base, h] = [cell.y + cell.h - 36, (lengths[at] ?? 0) * (cell.h - 80)];
      return [
        ...written(text, { ...cell, y: base - h - 42, h: 40 }, 30, { isBold, align: 'center' }),
        box({ ...cell, y: base - h, h }, colours[at] ?? inks.grey, 3),
        ...written(label, { ...cell, y: base + 4, h: 32 }, 22, { isBold, align: 'center' }),
      ];
    },
  );
}

export function withChartsDrawn(slide: DrawnSlide): DrawnSlide {
  const drawn = (shape: Shape): Shape[] =>
    shape.kind !== 'chart' ? [shape] : shape.isUpright ? columns(shape) : bars(shape);
  return { ...slide, shapes: slide.shapes.flatMap(drawn) };
}
