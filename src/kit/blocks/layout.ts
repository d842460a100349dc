// Lays a block out as shapes, without its title, caption, caveat and note. Every format that draws starts here.
import { buffer } from 'node:stream/consumers';
import type { Lang } from '../base/i18n.ts';
import type { FileStore } from '../files/file-store.ts';
import type { Block, BlockOf } from './block.ts';
import { figures, picture, profiles } from './cards.ts';
import { chart, chartScale, timeline, timelineScale } from './charts.ts';
import {
  type Area,
  box,
  type Drawing,
  type DrawingStyle,
  type Element,
  heightOf,
  inks,
  largestSize,
  plainShapes,
  type Shape,
  widest,
  written,
} from './shapes.ts';
import { blockTable, breakBesideNumber } from './text.ts';

/** By default, Totem's colours and no stored image. `blockFiles` reads the images. */
export type LayoutOptions = Partial<DrawingStyle> & { readonly lang: Lang; readonly size: number };

function table(block: BlockOf<'table'>, area: Area, { lang, size }: DrawingStyle): Drawing {
  const { head, rows: body, isNumeric } = blockTable(block, lang);
  const all = head.length > 0 ? [{ cells: head, isTotal: false }, ...body] : body;
  const margin = 0.35 * size;
  const columns = isNumeric.map((_, at) => all.map(({ cells }) => cells[at] ?? ''));
  const widthsOf = (texts: readonly string[][]): number[] =>
    texts.map((one) => widest(one, size, true) + 2 * margin);
  // A column gets its longest word. The rest goes to the columns whose texts would be folded.
  const least = widthsOf(
    columns.map((texts, at) =>
      texts.flatMap((text) => text.split(isNumeric[at] && text !== head[at] ? breakBesideNumber : ' ')),
    ),
  );
  const wanted = widthsOf(columns).map((width, at) => width - (least[at] ?? 0) + (at === 0 ? 4 : 1) * size);
  const sum = (widths: readonly number[]): number => widths.reduce((total, one) => total + one, 0);
  const spare = area.w - sum(least);
  const widths = least.map(
    (width, at) => width + spare * (spare < 0 ? width / sum(least) : (wanted[at] ?? 0) / sum(wanted)),
  );
  const shapes: Shape[] = [];
  let y = area.y;
  const rows = all.map(({ cells: texts, isTotal }, rank) => {
    const isHead = texts === head;
    const isBold = isHead || isTotal;
    const roomOf = (at: number): number => (widths[at] ?? 0) - 2 * margin;
    const h = 2 * margin + Math.max(...texts.map((text, at) => heightOf(text, size, roomOf(at), isBold)));
    const cells = texts.map((text, at) =>
      written(text, { x: area.x + sum(widths.slice(0, at)) + margin, y, w: roomOf(at), h }, size, {
        isBold,
        colour: isHead ? inks.soft : inks.text,
        align: isNumeric[at] ? 'right' : 'left',
      }),
    );
    const rule = all[rank + 1]?.isTotal ? inks.text : inks.line;
    y += h;
    shapes.push(...cells, box({ ...area, y: y - 1, h: 1 }, rule));
    return { h, rule, cells };
  });
  const height = y - area.y;
  return {
    height,
    shapes:
      rows.length > 0
        ? [{ ...area, h: height, kind: 'table', shapes, widths, hasHead: head.length > 0, rows }]
        : [],
  };
}

function drawn(block: Block, area: Area, options: LayoutOptions): Drawing {
  const style = { deep: '#1c4450', highlight: '#e5532a', files: new Map(), ...options };
  switch (block.kind) {
    case 'figures':
      return figures(block, area, style);
    case 'chart':
      return chart(block, area, style);
    case 'table':
      return table(block, area, style);
    case 'profiles':
      return profiles(block, area, style);
    case 'timeline':
      return timeline(block, area, style);
    case 'picture':
      return picture(block, area, style);
  }
}

/** For a document: the shapes from (0, 0) at that width and type size, and the height that they need. */
export function blockDrawing(block: Block, width: number, options: LayoutOptions): Drawing<Shape> {
  const { height, shapes } = drawn(block, { x: 0, y: 0, w: width, h: Infinity }, options);
  return { height, shapes: plainShapes(shapes) };
}

/** For a fixed area: the type is set smaller than `options.size` until the block fits. Charts and tables stay grouped. */
export function fittedDrawing(block: Block, area: Area, options: LayoutOptions): Drawing<Element> {
  const size = largestSize(options.size, (one) => {
    const { height, shapes } = drawn(block, area, { ...options, size: one });
    // An ordinary word or an amount is never broken.
    const hasFoldedWord = plainShapes(shapes).some(
      (shape) =>
        shape.kind === 'text' &&
        widest(
          shape.text.split(/[ \n]/).filter((word) => word.length <= 22),
          shape.size,
          shape.isBold,
        ) >
          shape.w + 1.5,
    );
    return height <= area.h && !hasFoldedWord;
  });
  return drawn(block, area, { ...options, size });
}

/** The rows from `first` to before `last`, on the scale of the whole block. Null if it cannot be split. */
function slice(block: Block, first: number, last: number): Block | null {
  if (block.kind === 'table') return { ...block, rows: block.rows.slice(first, last) };
  if (block.kind === 'figures') return { ...block, items: block.items.slice(first, last) };
  if (block.kind === 'profiles')
    return { ...block, items: block.items.slice(first, last), firstRank: first + 1 };
  if (block.kind === 'timeline')
    return { ...block, items: block.items.slice(first, last), scale: timelineScale(block) };
  if (block.kind !== 'chart' || block.shape === 'dots' || block.shape === 'parts') return null;
  return { ...block, items: block.items.slice(first, last), scale: chartScale(block) };
}

/** As few parts as fit that size without smaller type, of about the same length. A row that is too high stands alone. */
export function splitBlock(block: Block, room: Pick<Area, 'w' | 'h'>, options: LayoutOptions): Block[] {
  const fits = (part: Block | null): boolean =>
    part !== null && drawn(part, { ...room, x: 0, y: 0 }, options).height <= room.h;
  if (fits(block) || !slice(block, 0, 1)) return [block];
  const count = (block.kind === 'table' ? block.rows : block.items).length;
  const partsOf = (rowsMax: number): Block[] => {
    const parts: Block[] = [];
    for (let first = 0, last = 1; first < count; first = last++) {
      while (last < count && last - first < rowsMax && fits(slice(block, first, last + 1))) last += 1;
      parts.push(slice(block, first, last) ?? block);
    }
    return parts;
  };
  const full = partsOf(count);
  const even = partsOf(Math.ceil(count / full.length));
  return even.length > full.length ? full : even;
}

/** The stored images of these blocks, and any `others`, by hash. */
export async function blockFiles(
  blocks: readonly Block[],
  store: FileStore,
  others: readonly string[] = [],
): Promise<Map<string, Buffer>> {
  const hashes = blocks.flatMap((block) => {
    if (block.kind === 'profiles') return block.items.flatMap((one) => one.image?.sha256 ?? []);
    return block.kind === 'picture' && 'sha256' in block.image ? [block.image.sha256] : [];
  });
  const files = new Map<string, Buffer>();
  for (const hash of new Set([...hashes, ...others])) {
    const stream = await store.get(hash);
    if (stream) files.set(hash, await buffer(stream));
  }
  return files;
}
