// The picture of each kind of slide, in the area that its title and its foot leave.
import {
  type Area,
  box,
  fittingSize,
  heightOf,
  inGrid,
  inks,
  type Shape,
  widthOf,
  written,
} from './slide-shapes.ts';
import type { Slide, SlideBand, SlideFigure, SlideName, SlideOf, SlideProfile } from './slides.ts';

export interface Materials {
  readonly deep: string;
  readonly highlight: string;
  /** By hash. A lost file is absent, and its slide is drawn without it. */
  readonly files: ReadonlyMap<string, Buffer>;
}

const tones = ['#2f6db5', '#0e7a74', '#a23468', '#7b3fa0', '#3a7d3a', '#8a6a12'];
const bandColours = ['#b4472a', '#0e7a74', '#1c4a5a', '#5d4a8a', '#566870'];
const bold = { isBold: true } as const;
const soft = { colour: inks.soft, valign: 'top' } as const;

function logo(one: SlideName, x: number, y: number, side: number, { files, deep }: Materials): Shape[] {
  const bytes = files.get(one.logo?.sha256 ?? '');
  const area = { x, y, w: side, h: side };
  if (bytes) {
    const pixels = { width: bytes.readUInt32BE(16), height: bytes.readUInt32BE(20) };
    const scale = side / Math.max(pixels.width, pixels.height);
    const [w, h] = [pixels.width * scale, pixels.height * scale];
    return [
      {
        kind: 'image',
        x: x + (side - w) / 2,
        y: y + (side - h) / 2,
        w,
        h,
        bytes,
        format: 'png',
        pixels,
        alt: '',
      },
    ];
  }
  const style = { ...bold, colour: inks.white, align: 'center', role: 'decoration' } as const;
  return [
    box(area, tones[one.tone ?? -1] ?? deep, side / 5),
    ...written(one.initials, area, 0.44 * side, style),
  ];
}

function named(
  one: SlideName,
  { x, y, w, h }: Area,
  side: number,
  size: number,
  materials: Materials,
): Shape[] {
  return [
    ...logo(one, x, y + (h - side) / 2, side, materials),
    ...written(one.name, { x: x + side + 8, y, w: w - side - 8, h }, size),
  ];
}

function largeFigure({ value, label }: SlideFigure, area: Area, colour: string): Shape[] {
  const middle = area.y + area.h / 2;
  return [
    ...written(value, { ...area, y: middle - 100, h: 120 }, 96, { ...bold, colour, valign: 'bottom' }),
    ...written(label, { ...area, y: middle + 20, h: 100 }, 30, { valign: 'top' }),
  ];
}

function dots(slide: SlideOf<'dots'>, area: Area, { highlight }: Materials): Shape[] {
  const columns = Math.ceil(Math.sqrt(2 * slide.all));
  const rows = Math.ceil(slide.all / columns);
  const step = Math.min(90, (area.w - 260) / columns, area.h / rows);
  const circles = Array.from({ length: slide.all }, (_, at) => {
    const [x, y] = [area.x + (at % columns) * step, area.y + Math.floor(at / columns) * step];
    return box({ x, y, w: 0.82 * step, h: 0.82 * step }, at < slide.lit ? highlight : inks.line, 0.41 * step);
  });
  const left = columns * step + 36;
  return [...circles, ...largeFigure(slide, { ...area, x: area.x + left, w: area.w - left }, highlight)];
}

function band(one: SlideBand, row: Area, colour: string, materials: Materials): Shape[] {
  const [head, white] = [250, { ...bold, colour: inks.white }];
  const rest = { ...row, x: row.x + head + 16, w: row.w - head - 28 };
  const side = Math.min(34, row.h - 12);
  const cells = inGrid(one.names, rest, Math.max(3, one.names.length), 10);
  return [
    box(row, inks.pale, 8),
    box({ ...row, w: head }, colour, 8),
    ...written(one.label, { x: row.x + 16, y: row.y + 8, w: head - 28, h: row.h - 16 }, 24, white),
    ...written(one.note, rest, 20),
    ...cells.flatMap(([name, cell]) => named(name, cell, side, 18, materials)),
  ];
}

function profile(one: SlideProfile, card: Area, materials: Materials): Shape[] {
  const [x, y, w, bottom] = [card.x + 16, card.y + 14, card.w - 32, card.y + card.h - 10];
  const beside = { x: x + 68, w: w - 68 };
  const below = { x, y: y + 62, w, h: bottom - y - 62 };
  const figures = inGrid(one.figures ?? [], below, 2, 12).flatMap(([{ value, label }, cell]) => {
    const h = Math.min(36, 0.62 * cell.h);
    return [
      ...written(value, { ...cell, h }, 28, { ...bold, valign: 'bottom' }),
      ...written(label, { ...cell, y: cell.y + h, h: cell.h - h }, 15, soft),
    ];
  });
  return [
    box(card, inks.pale, 12),
    ...logo(one, x, y, 56, materials),
    ...written(one.name, { ...beside, y, h: 32 }, 26, bold),
    ...written(one.detail, { ...beside, y: y + 32, h: 28 }, 16, soft),
    ...(figures.length > 0 ? figures : written(one.text, below, 16, soft)),
  ];
}

/** A company on one line, where there are too many for cards. */
function profileLine(one: SlideProfile, card: Area, materials: Materials): Shape[] {
  const side = Math.min(38, card.h - 10);
  const name = { x: card.x + side + 16, y: card.y + 3, w: card.w - side - 216, h: card.h - 6 };
  const twoLines = (top: string, under: string, area: Area): Shape[] => [
    ...written(top, { ...area, h: 0.6 * area.h }, 19, { ...bold, valign: 'bottom' }),
    ...written(under, { ...area, y: area.y + 0.6 * area.h, h: 0.4 * area.h }, 12, soft),
  ];
  return [
    box(card, inks.pale, 8),
    ...logo(one, card.x + 8, card.y + (card.h - side) / 2, side, materials),
    ...twoLines(one.name, one.detail, name),
    ...inGrid(one.figures ?? [], { ...name, x: name.x + name.w + 4, w: 192 }, 2, 4).flatMap(
      ([{ value, label }, cell]) => twoLines(value, label, cell),
    ),
  ];
}

function figures({ items }: SlideOf<'figures'>, area: Area, { deep }: Materials): Shape[] {
  const columns = items.length === 4 ? 2 : Math.min(3, items.length);
  const values = items.map((one) => one.value);
  return inGrid(items, area, columns, 28).flatMap(([{ value, label, note }, cell]) => {
    const top = { ...cell, h: 0.42 * cell.h };
    const size = fittingSize(values, { ...top, h: Math.min(top.h, 110) }, columns === 1 ? 90 : 64, true);
    const under = { ...cell, y: cell.y + top.h + 6, h: 0.34 * cell.h };
    const labelSize = fittingSize(
      items.map((one) => one.label),
      under,
      28,
    );
    const h = heightOf(label, labelSize, cell.w);
    return [
      ...written(value, top, size, { ...bold, colour: deep, valign: 'bottom' }),
      ...written(label, { ...under, h }, labelSize, { valign: 'top' }),
      ...written(note, { ...cell, y: under.y + h + 6, h: 0.22 * cell.h }, 16, soft),
    ];
  });
}

interface Row {
  readonly text: string;
  readonly cost?: string | undefined;
  readonly isBold?: boolean;
}

/** Lines with a rule above each, all at one size. */
function rows(given: readonly Row[], area: Area): Shape[] {
  const all = given.filter((one) => one.text !== '');
  const costWidth = Math.min(
    300,
    Math.max(0, ...all.map(({ cost }) => (cost ? widthOf(cost, 28, true) + 8 : 0))),
  );
  const widthFor = ({ cost }: Row): number => area.w - (cost ? costWidth + 24 : 0);
  const heightAt = (row: Row, size: number): number =>
    size * 1.3 +
    Math.max(
      heightOf(row.text, size, widthFor(row), row.isBold),
      heightOf(row.cost ?? '', size, costWidth, true),
    );
  let [size, y] = [28, area.y];
  while (size > 6 && all.reduce((sum, row) => sum + heightAt(row, size), 0) > area.h) size -= 1;
  return all.flatMap((row) => {
    const line = { ...area, y, h: heightAt(row, size) };
    y += line.h;
    return [
      box({ ...line, h: 1.5 }, inks.line),
      ...written(row.text, { ...line, w: widthFor(row) }, size, { isBold: row.isBold ?? false }),
      ...written(row.cost ?? '', { ...line, x: area.x + area.w - costWidth, w: costWidth }, size, {
        ...bold,
        align: 'right',
      }),
    ];
  });
}

function wall(slide: SlideOf<'wall'>, area: Area, materials: Materials): Shape[] {
  const { items } = slide;
  if (items.length <= 4) {
    const cells = inGrid(items, { ...area, x: area.x + 420, w: area.w - 420 }, 1, 10);
    return [
      ...largeFigure(slide, { ...area, w: 380 }, materials.highlight),
      ...cells.flatMap(([one, cell]) => named(one, cell, 72, 26, materials)),
    ];
  }
  const [columns, size] = items.length > 12 ? [4, 16] : items.length > 6 ? [3, 20] : [2, 26];
  return inGrid(items, area, columns, 10, 96).flatMap(([one, cell]) =>
    named(one, cell, Math.min(72, cell.h - 4), size, materials),
  );
}

function mapAndBars({ map, bars }: SlideOf<'bars'>, area: Area, { deep }: Materials): Shape[] {
  const w = !map ? 0 : bars.length === 0 ? area.w : area.w / 2;
  const chart: Shape = {
    kind: 'chart',
    ...area,
    x: area.x + w,
    w: area.w - w,
    isUpright: false,
    items: bars,
    colour: deep,
  };
  const image = {
    kind: 'image',
    ...area,
    w,
    format: 'svg+xml',
    pixels: { width: w, height: area.h },
  } as const;
  return [
    ...(map ? [{ ...image, bytes: Buffer.from(map.svg), alt: map.alt }] : []),
    ...(bars.length > 0 ? [chart] : []),
  ];
}

export function pictureOf(
  slide: Exclude<Slide, { kind: 'cover' }>,
  area: Area,
  materials: Materials,
): Shape[] {
  switch (slide.kind) {
    case 'chart':
      return [
        {
          kind: 'chart',
          ...area,
          isUpright: slide.isUpright,
          items: slide.items,
          unit: slide.unit,
          colour: materials.highlight,
        },
      ];
    case 'dots':
      return dots(slide, area, materials);
    case 'bands':
      return inGrid(slide.items, area, 1, 8, 96).flatMap(([one, row], at) =>
        band(one, row, one.colour ?? bandColours[at] ?? materials.deep, materials),
      );
    case 'profiles':
      if (slide.items.length > 6)
        return inGrid(slide.items, area, 2, 8, 72).flatMap(([one, card]) =>
          profileLine(one, card, materials),
        );
      return inGrid(slide.items, area, slide.items.length > 4 ? 3 : 2, 12, 170).flatMap(([one, card]) =>
        profile(one, card, materials),
      );
    case 'figures':
      return figures(slide, area, materials);
    case 'wall':
      return wall(slide, area, materials);
    case 'points':
      return rows(
        slide.items.map((text) => ({ text })),
        area,
      );
    case 'request': {
      const items = slide.items.map((text, at) => ({ text, cost: slide.costs?.[at] }));
      return rows([{ text: slide.lead }, ...items, { text: slide.total, isBold: true }], area);
    }
    case 'bars':
      return mapAndBars(slide, area, materials);
    case 'names':
      return [
        ...largeFigure(slide, { ...area, w: 280 }, materials.deep),
        ...written(slide.items.join('\n'), { ...area, x: area.x + 320, w: area.w - 320 }, 24),
      ];
  }
}
