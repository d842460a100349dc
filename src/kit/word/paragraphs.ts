// What a paragraph is, from its style, and the items that its content makes.
import type { Node } from 'prosemirror-model';
import { tidyLines } from '../editor/html-text.ts';
import { isIcon } from './icons.ts';
import type { WordPicture } from './model.ts';
import type { Numbered } from './numbering.ts';
import type { Reading } from './reading.ts';
import type { Content } from './runs.ts';
import { type Chain, inherited, namesOf } from './styles.ts';
import { descendants, integer, valueAt, type Xml } from './xml.ts';

/** 0 for the title. `id` serves when the file does not define the style. */
export function headingLevel(paragraph: Xml, style: Chain, id: string): number | null {
  const levelOf = (outline: number): number | null => (outline >= 0 && outline < 9 ? outline + 1 : null);
  const own = integer(valueAt(paragraph, 'w:pPr', 'w:outlineLvl'));
  const names = style[0]?.attributes['styleId'] === id ? namesOf(style) : [id.toLowerCase()];
  for (const [rank, name] of names.entries()) {
    if (name === 'title') return 0;
    if (name === 'subtitle' || name === 'toc heading') return null;
    const named = integer(/^(?:heading|titre) ?([1-9])$/.exec(name)?.[1]);
    if (named) return rank > 0 && own !== undefined ? levelOf(own) : named;
    const outline = own ?? integer(valueAt(inherited(style.slice(rank, rank + 1), 'w:pPr', 'w:outlineLvl')));
    if (outline !== undefined) return levelOf(outline);
  }
  return null;
}

export function looksLikeEntry(paragraph: Xml, style: Chain): boolean {
  return (
    namesOf(style).some((name) => /^(toc|contents) ?\d$|^table of figures$/.test(name)) ||
    descendants(paragraph, 'w:hyperlink').some(({ attributes }) => attributes['anchor']) ||
    descendants(paragraph, 'w:instrText').some(({ text }) => /PAGEREF|TOC |HYPERLINK +\\l/.test(text))
  );
}

/** The styles « Liste à puces 2 » and the like are each a list of one level, further indented. */
export function withStyleDepth(numbered: Numbered | undefined, style: Chain): Numbered | undefined {
  const depth = integer(/^list (?:bullet|number) ([2-5])$/.exec(namesOf(style)[0] ?? '')?.[1]) ?? 1;
  return numbered && { ...numbered, depth: Math.max(depth, numbered.depth) };
}

export function plainText(lines: readonly (readonly Node[])[]): string {
  return lines.map((line) => line.map((node) => node.textContent).join('')).join('\n');
}

export interface Layout {
  readonly lines: Node[][];
  /** The rows of pictures above its text and below it. An empty one stands for a drawing that was left out. */
  readonly above: WordPicture[][];
  readonly below: WordPicture[][];
}

/** Totem's pictures stand between paragraphs. Those that shared a line in Word share a row. A text's icons are left out. */
export function layOut({ inline, drawings }: Content, { notices, textWidthMm }: Reading): Layout {
  const isWritten = (node: Node): boolean => node.textContent.trim() !== '';
  const [first, last] = [inline.findIndex(isWritten), inline.findLastIndex(isWritten)];
  const layout: Layout = { lines: tidyLines(inline), above: [], below: [] };
  let previous = 0;
  for (const { pictures, boxes, isFloating, at } of drawings) {
    if (first >= 0 && boxes.length === 0 && pictures.length > 0 && pictures.every(isIcon)) {
      notices.add('icons');
      continue;
    }
    const rows = at <= first && !isFloating ? layout.above : layout.below;
    const isInText = at > first && at <= last;
    if (boxes.length > 0) notices.add('textBoxes');
    if (pictures.length > 0 && (isFloating || isInText)) notices.add('picturesPlaced');
    if (pictures.length + boxes.length === 0 && !isFloating) rows.push([]);
    let startsRow = inline.slice(previous, at).some((node) => !node.isText);
    for (const picture of pictures) {
      const row = rows.at(-1) ?? [];
      const width = [...row, picture].reduce((sum, { widthMm }) => sum + (widthMm || textWidthMm), 0);
      if (startsRow || row.length === 0 || width > textWidthMm + 1) rows.push([picture]);
      else row.push(picture);
      startsRow = false;
    }
    previous = at;
  }
  return layout;
}
