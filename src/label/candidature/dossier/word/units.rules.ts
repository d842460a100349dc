// A text of syntax 2 as the paragraphs that Word shows. Two of them have the same key when a DOCX cannot tell them apart.
import { cleanCharacters } from '#kit/formats/clean-characters.ts';
import { type MarkdownToken, markdownTokens } from '#kit/formats/markdown.ts';
import { inlineRuns } from '#kit/formats/markdown-tree.ts';
import { withoutLiteralMarks } from '#kit/formats/plain-text.ts';
import { headerRows, type RichTable } from '#kit/formats/rich-table.ts';
import { embedSource, type RichPart, richParts } from '#kit/formats/rich-text.ts';
import { settable } from '#kit/pdf/pdf-text.ts';

export interface Unit {
  readonly kind: 'paragraph' | 'heading' | 'item' | 'box' | 'table' | 'embed';
  /** A heading's level, 1 or 2, or an item's, from 1. */
  readonly level: number;
  /** The number that an item shows. Null for a bullet. */
  readonly number: number | null;
  /** What separates it from the unit before. */
  readonly gap: string;
  readonly source: string;
  /** The start of `source`: an indent, a list's marker, a heading's signs. */
  readonly lead: string;
  /** The rest, without the indent of its other lines. */
  readonly inline: string;
  readonly emphasis: Emphasis;
  /** Of `inline`. */
  readonly content: string;
  readonly key: string;
}

/** Word shows a heading without its bold, italics and links, a heading in a list in bold, and a table's header in bold. */
export type Emphasis = 'kept' | 'none' | 'bold' | 'notBold';

/** An address that is written out may become a link, in Word or in Totem. True where there is no link. */
function isOwnAddress(text: string, link: string | null): boolean {
  return link === null || addressLetters(text).includes(addressLetters(link));
}

const addressLetters = (text: string): string => text.replace(/%[0-9a-f]{2}|[^a-z0-9]/gi, '');

export function inlineKey(inline: string, emphasis: Emphasis = 'kept'): string {
  let style = '';
  const runs = inlineRuns(inline);
  const whole = runs.map(({ text }) => text).join('');
  const pieces = runs.map(({ text, bold, italic, link }) => {
    const isBold = emphasis === 'bold' || (bold && emphasis !== 'notBold');
    const own =
      emphasis === 'none'
        ? ''
        : `${isBold ? 'b' : ''}${italic ? 'i' : ''}${isOwnAddress(whole, link) ? '' : link}`;
    // Markdown cannot always emphasise a sign or a space, so only the style of words counts.
    return withoutLiteralMarks(cleanCharacters(settable(text, new Set()))).replace(
      /[^\s\p{P}\p{S}]+/gu,
      (word) => {
        const mark = own === style ? '' : `\0${own}\0`;
        style = own;
        return mark + word;
      },
    );
  });
  const lines = pieces.join('').split('\n');
  return lines
    .map((line) => line.trim().replace(/\s+/g, ' '))
    .filter(Boolean)
    .join('\n');
}

/** For each row, its cells. The first rows are read as a header whether they are one or not, since Word does not always say. */
export function cellKeys(table: RichTable): string[][] {
  const header = headerRows({ ...table, hasHeader: true }) || 1;
  return table.rows.map((cells, y) =>
    cells.map(({ text }) => inlineKey(text, y < header ? 'notBold' : 'kept')),
  );
}

type Found = Omit<Unit, 'gap' | 'key'> & { readonly from: number; readonly to: number };

/** `text` has line feeds only. What shows nothing is no unit, and stays in a gap. */
export function unitsOf(text: string): Unit[] {
  let at = 0;
  const found = richParts(text).flatMap((part) => {
    const from = text.indexOf(part.source, at);
    at = from + part.source.length;
    return part.kind === 'text'
      ? textUnits(part.source, from)
      : [wholeUnit(part, from)].filter(({ content }) => content !== '');
  });
  const highest = found.reduce(
    (least, one) => (one.kind === 'heading' ? Math.min(least, one.level) : least),
    9,
  );
  let depths: number[] = [];
  return found.map(({ from, to, ...unit }, rank) => {
    // In Word, any other paragraph ends a list.
    depths = unit.kind === 'item' ? [...depths.filter((depth) => depth < unit.level), unit.level] : [];
    const level = unit.kind === 'heading' ? 1 + Number(unit.level > highest) : depths.length;
    const gap = text.slice(found[rank - 1]?.to ?? 0, from);
    const shownAs = unit.kind === 'box' ? 'paragraph' : unit.kind;
    return { ...unit, level, gap, key: `${shownAs} ${level} ${unit.number} ${unit.content}` };
  });
}

function wholeUnit(part: Exclude<RichPart, { kind: 'text' }>, from: number): Found {
  const { source } = part;
  const shared = { level: 0, number: null, source, lead: '', inline: source, from, to: from + source.length };
  if (part.kind === 'table') {
    const rows = cellKeys(part).filter((cells) => cells.length > 0);
    const [only, second] = part.rows.flat();
    // The reader takes a table of one cell for a framed paragraph.
    if (only && !second) return { ...shared, kind: 'box', emphasis: 'kept', content: inlineKey(only.text) };
    return {
      ...shared,
      kind: 'table',
      emphasis: 'kept',
      content: rows.flat().some(Boolean) ? JSON.stringify(rows) : '',
    };
  }
  const label = withoutLiteralMarks(cleanCharacters(settable(part.label, new Set()))).replace(/\s+/g, ' ');
  return { ...shared, kind: 'embed', emphasis: 'kept', content: embedSource({ ...part, label }) };
}

function textUnits(source: string, offset: number): Found[] {
  const lines = source.split('\n');
  const starts = [offset];
  for (const line of lines) starts.push((starts.at(-1) ?? 0) + line.length + 1);
  const tokens = markdownTokens(source);
  const lists: { next: number | null }[] = [];
  return tokens.flatMap((token, rank): Found[] => {
    if (token.type.endsWith('_list_open'))
      lists.push({ next: token.tag === 'ol' ? Number(token.attrGet('start') ?? 1) : null });
    if (token.type.endsWith('_list_close')) lists.pop();
    if (token.type !== 'inline') return [];
    const opening = tokens[rank - 1];
    const list = lists.at(-1);
    const isItem = tokens[rank - 2]?.type === 'list_item_open';
    const number = isItem && list && list.next !== null ? list.next++ : null;
    const isHeading = opening?.type === 'heading_open';
    const emphasis = isHeading ? (list ? 'bold' : 'none') : 'kept';
    const words = inlineKey(token.content, emphasis);
    // The reader gives an empty item's number as a paragraph.
    const content = words || (number === null ? '' : `${number}.`);
    if (content === '' || !token.map) return [];
    const [first, end] = token.map;
    const kind = isItem && words !== '' ? 'item' : isHeading && !list ? 'heading' : 'paragraph';
    const own = lines.slice(first, end).join('\n');
    const from = starts[first] ?? 0;
    const level = kind === 'heading' ? Number(opening?.tag.slice(1)) : lists.length;
    const lead = leadOf(lines[first] ?? '', token, isHeading);
    return [
      {
        kind,
        level,
        number: words === '' ? null : number,
        source: own,
        lead,
        inline: token.content,
        emphasis,
        content,
        from,
        to: from + own.length,
      },
    ];
  });
}

function leadOf(line: string, inline: MarkdownToken, isHeading: boolean): string {
  if (isHeading) return /^[^#]*#+[ \t]+/.exec(line)?.[0] ?? '';
  const [start = ''] = inline.content.split('\n', 1);
  return line.slice(0, Math.max(0, line.trimEnd().length - start.trimEnd().length));
}
