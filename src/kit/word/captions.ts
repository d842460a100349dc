// Gives a picture the caption that stands below it, or else above it.
import { marks } from '../editor/schema.ts';
import { plainText } from './paragraphs.ts';
import { type Item, joinOrigins, type PicturesItem, type TextItem } from './reading.ts';

const captionMax = 300;
const typedCaption = /^(figure|fig\.|photo|illustration|image|carte|schéma|graphique)\s*\d+\s*[:.–—-]/i;
const tableCaption = /^tab/i;

/**
 * Undefined for a text that would lose something as a picture's label. `isOwn` is for a caption that Totem exported:
 * it has any length, and Word makes a link of an address that is typed in it.
 */
export function asLabel(items: readonly TextItem[], isOwn = false): string | undefined {
  const links = items.flatMap(({ lines }) =>
    lines.flat().flatMap((node): string[] => marks.link.isInSet(node.marks)?.attrs['href'] ?? []),
  );
  const lines = items.flatMap(({ lines, numbered }) =>
    `${numbered?.label ?? ''} ${plainText(lines)}`.split('\n'),
  );
  const label = lines
    .map((line) => line.trim())
    .filter(Boolean)
    .reduce((text, line) => text + (text && (/[\p{L}\d)]$/u.test(text) ? ', ' : ' ')) + line, '');
  const isWrittenOut = (link: string): boolean => label.includes(link.replace(/^\w+:\/*|\/$/g, ''));
  const fits = isOwn ? links.every(isWrittenOut) : links.length === 0 && label.length <= captionMax;
  return fits ? label : undefined;
}

export function captioned(item: PicturesItem, caption: readonly TextItem[], label: string): PicturesItem {
  const pictures = item.pictures.map((picture) => ({ ...picture, label, hasCaption: true }));
  return { ...item, ...joinOrigins([item, ...caption]), pictures, hasCaption: true };
}

function awaitsCaption(item: Item | undefined): item is PicturesItem {
  return item?.kind === 'pictures' && item.pictures.length === 1 && !item.hasCaption;
}

/** Totem gives its own captions their style, so a paragraph that only looks like one is its writer's text. */
export function isExported(item: Item | undefined): boolean {
  return item?.kind === 'pictures' && item.pictures.some(({ name }) => name.startsWith('Totem '));
}

function captionIn(item: Item | undefined, isOwn: boolean): string | undefined {
  if (item?.kind !== 'text' || item.level !== null) return undefined;
  return item.isCaption || typedCaption.test(plainText(item.lines)) ? asLabel([item], isOwn) : undefined;
}

export function withCaptions(items: readonly Item[]): Item[] {
  const result: Item[] = [];
  let taken = -1;
  for (const [rank, item] of items.entries()) {
    if (rank === taken) continue;
    const [above, below] = [result.at(-1), items[rank + 1]];
    // The description of an exported picture is the caption that it had.
    const exported = awaitsCaption(above) && isExported(above) ? above.pictures[0]?.label : undefined;
    const label = captionIn(item, exported !== undefined);
    const namesTable = tableCaption.test(label ?? '') && !tableCaption.test(exported ?? '');
    const isOfTable = namesTable && (above?.kind === 'table' || below?.kind === 'table');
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
