// Gives a picture the caption that stands below it, or else above it.
import { marks } from '../editor/schema.ts';
import { plainText } from './paragraphs.ts';
import { type Item, joinOrigins, type PicturesItem, type TextItem } from './reading.ts';

export const captionMax = 300;
const typedCaption = /^(figure|fig\.|photo|illustration|image|carte|schéma|graphique)\s*\d+\s*[:.–—-]/i;

/** Undefined for a text that would lose something as a picture's label. */
export function asLabel(items: readonly TextItem[]): string | undefined {
  const hasLink = items.some(({ lines }) => lines.flat().some((node) => marks.link.isInSet(node.marks)));
  const lines = items.flatMap(({ lines, numbered }) =>
    `${numbered?.label ?? ''} ${plainText(lines)}`.split('\n'),
  );
  const label = lines
    .map((line) => line.trim())
    .filter(Boolean)
    .reduce((text, line) => text + (text && (/[\p{L}\d)]$/u.test(text) ? ', ' : ' ')) + line, '');
  return hasLink || label.length > captionMax ? undefined : label;
}

export function captioned(item: PicturesItem, caption: readonly TextItem[], label: string): PicturesItem {
  const pictures = item.pictures.map((picture) => ({ ...picture, label }));
  return { ...item, ...joinOrigins([item, ...caption]), pictures, hasCaption: true };
}

function awaitsCaption(item: Item | undefined): item is PicturesItem {
  return item?.kind === 'pictures' && item.pictures.length === 1 && !item.hasCaption;
}

/** Totem gives its own captions their style, so a paragraph that only looks like one is its writer's text. */
function isExported(item: Item | undefined): boolean {
  return item?.kind === 'pictures' && item.pictures.some(({ name }) => name.startsWith('Totem '));
}

function captionIn(item: Item | undefined): string | undefined {
  if (item?.kind !== 'text' || item.level !== null) return undefined;
  return item.isCaption || typedCaption.test(plainText(item.lines)) ? asLabel([item]) : undefined;
}

export function withCaptions(items: readonly Item[]): Item[] {
  const result: Item[] = [];
  let taken = -1;
  for (const [rank, item] of items.entries()) {
    if (rank === taken) continue;
    const [above, below, label] = [result.at(-1), items[rank + 1], captionIn(item)];
    const isOfTable = /^tab/i.test(label ?? '') && (above?.kind === 'table' || below?.kind === 'table');
    const isOfAbove = above?.kind === 'gap' || (above?.kind === 'pictures' && !above.hasCaption);
    const isOwnText = item.kind === 'text' && !item.isCaption && [above, below].some(isExported);
    if (item.kind !== 'text' || !label || isOfTable || isOwnText) result.push(item);
    else if (awaitsCaption(above)) result[result.length - 1] = captioned(above, [item], label);
    else if (awaitsCaption(below) && !isOfAbove && above?.kind !== 'table') {
      result.push(captioned(below, [item], label));
      taken = rank + 1;
    } else result.push(item);
  }
  return result;
}
