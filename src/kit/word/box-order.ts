// A file lists its text boxes as they were created. This puts them as the page shows them.
import type { Reading } from './reading.ts';
import { child, descendants, integer, type Xml } from './xml.ts';

/** In millimetres. `x` is from the left margin, and `y` from the top of `from`. Either is NaN where only a layout could tell. */
export interface Spot {
  readonly x: number;
  readonly y: number;
  readonly from: 'page' | 'margin' | 'paragraph' | 'text';
}

export interface TextBox extends Spot {
  /** A `w:txbxContent`, or the words of a WordArt. */
  readonly content: Xml | string;
  readonly height: number;
}

const pageWidthMm = 210;
/** A box that is further from its paragraph may stand above or below another paragraph's boxes. */
const nearMm = 10;
const inText: Spot = { x: 0, y: 0, from: 'text' };

interface Alignment {
  readonly from: string | undefined;
  readonly align: string | undefined;
}

function spotOf(across: Alignment, down: Alignment, width: number, { textWidthMm }: Reading): Spot {
  const [left, room] =
    across.from === 'page' ? [(textWidthMm - pageWidthMm) / 2, pageWidthMm] : [0, textWidthMm];
  const share = ['left', 'center', 'right'].indexOf(across.align ?? 'left') / 2;
  const isKnownAcross = share >= 0 && /^(page|margin|column|text|)$/.test(across.from ?? '');
  const isKnownDown =
    (down.align ?? 'top') === 'top' && /^(page|margin|paragraph|line|text|)$/.test(down.from ?? '');
  return {
    x: isKnownAcross ? left + share * (room - width) : Number.NaN,
    y: isKnownDown ? 0 : Number.NaN,
    from: down.from === 'page' || down.from === 'margin' ? down.from : 'paragraph',
  };
}

/** For a `wp:anchor` or a `wp:inline`. */
export function anchorSpot(frame: Xml, reading: Reading): Spot {
  if (frame.name !== 'wp:anchor') return inText;
  const millimetres = (emu: string | undefined): number => (integer(emu?.trim()) ?? 0) / 36_000;
  const side = (name: string): Alignment & { readonly offset: number } => ({
    from: child(frame, name)?.attributes['relativeFrom'],
    align: child(frame, name, 'wp:align')?.text,
    offset: millimetres(descendants(child(frame, name), 'wp:posOffset')[0]?.text),
  });
  const [across, down] = [side('wp:positionH'), side('wp:positionV')];
  const spot = spotOf(across, down, millimetres(child(frame, 'wp:extent')?.attributes['cx']), reading);
  return { ...spot, x: spot.x + across.offset, y: spot.y + down.offset };
}

/** The corner from which a VML shape's margins count. */
export function vmlSpot(
  style: (property: string) => string | undefined,
  width: number,
  reading: Reading,
): Spot {
  if (style('position') !== 'absolute') return inText;
  const side = (name: string): Alignment => ({
    from: style(`mso-position-${name}-relative`),
    align: style(`mso-position-${name}`)?.replace('absolute', '') || undefined,
  });
  return spotOf(side('horizontal'), side('vertical'), width, reading);
}

/** The boxes of one paragraph, from top to bottom and from left to right. An order that cannot be known is reported. */
export function inPageOrder(boxes: readonly TextBox[], { notices, boxAnchors }: Reading): readonly TextBox[] {
  const written = boxes.filter(
    ({ content }) => typeof content === 'string' || descendants(content, 'w:t').length > 0,
  );
  const floating = written.filter(({ from }) => from !== 'text');
  if (floating.length > 0) boxAnchors.count += 1;
  boxAnchors.hasDistantBox ||= floating.some(
    ({ from, y }) => from !== 'paragraph' || !(Math.abs(y) < nearMm),
  );
  const isKnown = written.every(({ from, x, y }) => from === written[0]?.from && Number.isFinite(x + y));
  if (
    (written.length > 1 && !isKnown) ||
    (boxAnchors.count > 1 && boxAnchors.hasDistantBox && floating.length > 0)
  )
    notices.add('boxOrder');
  if (!isKnown) return boxes;
  const rows: TextBox[][] = [];
  for (const box of written.toSorted((a, b) => a.y - b.y)) {
    const first = rows.at(-1)?.[0];
    if (first && box.y - first.y <= Math.min(first.height, box.height) / 2) rows.at(-1)?.push(box);
    else rows.push([box]);
  }
  const sorted = new Set(rows.flatMap((row) => row.toSorted((a, b) => a.x - b.x)));
  return [...sorted, ...boxes.filter((box) => !sorted.has(box))];
}
