// The layout of figures, profiles and pictures.
import type { BlockOf, Item, Profile } from './block.ts';
import { bars } from './charts.ts';
import {
  type Area,
  box,
  type Drawing,
  type DrawingStyle,
  heightOf,
  type ImageShape,
  inGrid,
  inks,
  type Line,
  type Shape,
  stacked,
  toneColour,
  widest,
  written,
} from './shapes.ts';
import { itemText, joined, profileFacts } from './text.ts';

const bold = { isBold: true } as const;
const soft = { colour: inks.soft } as const;

/** On a page, which has no fixed height, each figure is on a card. */
function figureGrid(items: readonly Item[], area: Area, columns: number, style: DrawingStyle): Drawing {
  const { lang, size, deep, highlight } = style;
  const margin = Number.isFinite(area.h) ? 0 : 0.8 * size;
  const widestValue =
    widest(
      items.map((one) => itemText(one, lang)),
      1000,
      true,
    ) / 1000;
  return inGrid(items, area, columns, (margin ? 0.6 : 1.2) * size, (item, cell) => {
    const w = cell.w - 2 * margin;
    const valueSize = Math.max(1.2 * size, Math.min((margin ? 2 : 2.8) * size, Math.floor(w / widestValue)));
    const { height, shapes } = stacked(
      [
        [itemText(item, lang), valueSize, { ...bold, colour: item.isHighlighted ? highlight : deep }],
        [item.label, size],
        [item.note, 0.85 * size, soft],
      ],
      { x: cell.x + margin, y: cell.y + margin, w },
    );
    return {
      height: height + 2 * margin,
      shapes: margin ? [box(cell, inks.pale, 0.5 * size), ...shapes] : shapes,
    };
  });
}

export function figures({ items }: BlockOf<'figures'>, area: Area, style: DrawingStyle): Drawing {
  return figureGrid(items, area, Math.min(4, area.w / (10.5 * style.size)), style);
}

/** A logo, a portrait or initials, in a square. Initials without a tone are a person's. */
function mark({ image, initials = '', tone }: Profile, square: Area, { files }: DrawingStyle): Shape[] {
  const bytes = image && files.get(image.sha256);
  if (bytes)
    return [{ ...square, kind: 'image', bytes, format: image.format, pixels: pixelsOf(bytes), alt: '' }];
  const isPerson = tone === undefined;
  const text = {
    ...bold,
    colour: isPerson ? inks.text : inks.white,
    align: 'center',
    role: 'decoration',
  } as const;
  return [
    box(square, isPerson ? inks.grey : toneColour(tone), square.w / (isPerson ? 2 : 5), initials === '?'),
    written(initials, square, (initials.length > 2 ? 0.3 : 0.4) * square.w, text),
  ];
}

/** From the header of a PNG, or from the frame of a JPEG. */
export function pixelsOf(bytes: Buffer): { width: number; height: number } {
  if (bytes[0] !== 0xff) return { width: bytes.readUInt32BE(16), height: bytes.readUInt32BE(20) };
  let at = 2;
  while (![0xc0, 0xc1, 0xc2].includes(bytes.readUInt8(at + 1))) at += 2 + bytes.readUInt16BE(at + 2);
  return { width: bytes.readUInt16BE(at + 7), height: bytes.readUInt16BE(at + 5) };
}

const hasMark = (one: Profile): boolean => Boolean(one.image ?? one.initials);

/** A person: the mark above the name. */
function portrait(one: Profile, cell: Area, style: DrawingStyle): Drawing {
  const { size } = style;
  const side = 4 * size;
  const texts = stacked(
    [
      [one.name, size, { ...bold, align: 'center' }],
      [[one.detail, one.text].filter(Boolean).join('\n'), 0.9 * size, { ...soft, align: 'center' }],
    ],
    { ...cell, y: cell.y + side + 0.3 * size },
  );
  const square = { x: cell.x + (cell.w - side) / 2, y: cell.y, w: side, h: side };
  return { height: side + 0.3 * size + texts.height, shapes: [...mark(one, square, style), ...texts.shapes] };
}

/** A name alone, beside its mark. */
function named(one: Profile, cell: Area, style: DrawingStyle): Drawing {
  const { size } = style;
  const side = 2.4 * size;
  const name = written(one.name, { ...cell, x: cell.x + 2.9 * size, w: cell.w - 2.9 * size }, size);
  const square = { x: cell.x, y: cell.y + (cell.h - side) / 2, w: side, h: side };
  return {
    height: Math.max(side, heightOf(one.name, size, name.w)),
    shapes: [...mark(one, square, style), name],
  };
}

/** With a mark, it has a background. Without one, it has a stripe, and its facts have the background. */
function card(one: Profile, cell: Area, style: DrawingStyle): Drawing {
  const { lang, size } = style;
  const margin = 0.7 * size;
  const side = hasMark(one) ? 2.6 * size : 0;
  const inner = {
    x: cell.x + margin,
    y: cell.y + (side ? margin : 0),
    w: cell.w - (side ? 2 : 1) * margin,
    h: 0,
  };
  const indent = side && side + margin;
  const names: Line[] = [
    [one.name, 1.1 * size, { ...bold, colour: style.deep }],
    [one.detail, 0.9 * size, soft],
  ];
  const head = stacked(names, { ...inner, x: inner.x + indent, w: inner.w - indent });
  const textTop = inner.y + Math.max(side, head.height) + 0.25 * size;
  const text = stacked([[one.text, 0.95 * size]], { ...inner, y: textTop });
  const facts = profileFacts(one, lang);
  const inset = side || facts.length === 0 ? 0 : 0.5 * size;
  const panel = { ...inner, y: textTop + text.height + 0.5 * inset };
  const factsArea = { ...panel, x: panel.x + inset, y: panel.y + inset, w: panel.w - 2 * inset };
  const grid = inGrid(facts, factsArea, factsArea.w / (5.5 * size), 0.4 * size, (fact, place) =>
    stacked(
      [
        [fact.label, 0.85 * size, soft],
        [fact.text, (side ? 1.15 : 0.95) * size, bold],
      ],
      place,
    ),
  );
  const panelHeight = grid.height + 2 * inset;
  const frame = side
    ? [box(cell, inks.pale, 0.5 * size), ...mark(one, { ...inner, w: side, h: side }, style)]
    : [
        box({ ...cell, w: 0.25 * size }, toneColour(one.tone ?? 0)),
        box({ ...panel, h: panelHeight }, inks.pale, 0.4 * size),
      ];
  return {
    height: panel.y + panelHeight - cell.y + (side ? 0.6 * margin : 0),
    shapes: [...frame, ...head.shapes, ...text.shapes, ...grid.shapes],
  };
}

export function profiles(block: BlockOf<'profiles'>, area: Area, style: DrawingStyle): Drawing {
  const { size } = style;
  const { isRanked, firstRank = 1 } = block;
  const items = block.items.map((one, at) => ({
    ...one,
    name: isRanked ? `${firstRank + at}. ${one.name}` : one.name,
    detail: joined(one.badge, one.detail),
  }));
  const grid = (width: number, draw: typeof card): Drawing =>
    inGrid(items, area, area.w / (width * size), 0.7 * size, (one, cell) => draw(one, cell, style));
  if (items.every((one) => hasMark(one) && !one.facts?.length)) {
    if (items.every((one) => !one.detail && !one.text)) return grid(12, named);
    if (items.every((one) => one.tone === undefined)) return grid(9, portrait);
  }
  return grid(items.some((one) => !hasMark(one) && (one.text || one.facts?.length)) ? 30 : 14, card);
}

function imageOf(
  { image }: BlockOf<'picture'>,
  { files, deep }: DrawingStyle,
): Pick<ImageShape, 'bytes' | 'format' | 'pixels'> | undefined {
  if (!('svg' in image)) {
    const bytes = files.get(image.sha256);
    return (
      bytes && ({ bytes, format: 'jpeg', pixels: { width: image.width, height: image.height } } as const)
    );
  }
  const [, width = 4, height = 3] = /viewBox="\S+ \S+ ([\d.]+) ([\d.]+)"/.exec(image.svg)?.map(Number) ?? [];
  const bytes = Buffer.from(image.svg.replaceAll('fill="currentColor"', `fill="${deep}"`));
  return { bytes, format: 'svg+xml', pixels: { width, height } } as const;
}

/** A photograph has figures beside it, and a map has bars. */
export function picture(block: BlockOf<'picture'>, area: Area, style: DrawingStyle): Drawing {
  const { size } = style;
  const image = imageOf(block, style);
  if (!image) return figures({ ...block, kind: 'figures' }, area, style);
  const ratio = image.pixels.width / image.pixels.height;
  const room = block.items.length > 0 ? ('svg' in block.image ? 0.5 : 0.6) * area.w : area.w;
  const creditHeight = stacked([[block.credit, 0.7 * size]], { ...area, w: room }).height;
  const h = Math.min(room / ratio, 0.9 * area.w, area.h - creditHeight - 1);
  const w = h * ratio;
  const credit = stacked([[block.credit, 0.7 * size, soft]], { x: area.x, y: area.y + h, w: room });
  const beside = { ...area, x: area.x + w + 1.2 * size, w: area.w - w - 1.2 * size };
  const items =
    'svg' in block.image && block.items.length > 0
      ? bars({ ...block, kind: 'chart', shape: 'bars' }, beside, style)
      : figureGrid(block.items, beside, block.items.length > 4 ? 2 : 1, style);
  return {
    height: Math.max(h + credit.height, items.height),
    shapes: [{ ...area, ...image, w, h, kind: 'image', alt: block.alt }, ...credit.shapes, ...items.shapes],
  };
}
