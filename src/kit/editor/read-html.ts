// Reads the HTML of a paste. It is parsed in a document of its own, which runs and requests nothing.
import type { Node } from 'prosemirror-model';
import { isLinkAddress } from '../formats/markdown.ts';
import { tableAsList } from '../formats/rich-table.ts';
import { readPictureAddress, type Syntax } from '../formats/rich-text.ts';
import { type Entry, type Marker, markerOf, nestLists } from './html-lists.ts';
import { captioned, galleryOf, inLine, pastedWidth } from './html-pictures.ts';
import { isHidden, type Style, styleReader } from './html-styles.ts';
import { joined, pastedTable } from './html-table.ts';
import { type Look, lookOf, textNodes, tidyLines } from './html-text.ts';
import type { PasteNote } from './messages.ts';
import { blocksMax, charactersMax, checkMarkup, depthMax, refuseIf } from './paste-limits.ts';
import { readBlocks, tableOf } from './read-text.ts';
import { marks, nodes, paragraphOf, schema } from './schema.ts';

export interface Pasted {
  readonly blocks: readonly Node[];
  readonly notes: Set<PasteNote>;
  /** The files of the pictures among `blocks`. */
  readonly files: Map<Node, Blob>;
}

interface Reading extends Omit<Pasted, 'blocks'> {
  readonly syntax: Syntax;
  readonly styleOf: (element: Element) => Style;
  readonly topHeading: number;
  characters: number;
}

interface Place {
  readonly look: Look;
  readonly nesting: number;
  readonly listDepth: number;
  readonly heading?: number;
  readonly list?: { next: Marker };
}

const blockTags =
  'p, div, h1, h2, h3, h4, h5, h6, ul, ol, li, dl, dt, dd, blockquote, pre, hr, table, caption, section, article, aside, header, footer, main, nav, figure, figcaption, address, center, details, summary';
/** The numbers of footnotes and endnotes: LibreOffice's and Word's. */
const noteNumbers = 'a[href*="#sdfootnote"], a[href*="#sdendnote"], a[href*="#_ftn"], a[href*="#_edn"]';
const headingTags = 'h1, h2, h3, h4, h5, h6, [role=heading], p.MsoTitle';

export function readHtml(html: string, syntax: Syntax): Pasted {
  checkMarkup(html);
  // Some spreadsheets copy rows without their table.
  const whole = /<t[rd]\b/i.test(html) && !/<table\b/i.test(html) ? `<table>${html}</table>` : html;
  const pasted = new DOMParser().parseFromString(whole, 'text/html');
  const ranks = new Set([...pasted.querySelectorAll(headingTags)].map(headingRank));
  const reading: Reading = {
    syntax,
    styleOf: styleReader(pasted),
    topHeading: pasted.querySelector('[data-pm-slice]') ? 2 : Math.min(...ranks),
    notes: new Set(),
    files: new Map(),
    characters: 0,
  };
  const blocks = new BlockReader(reading).read(pasted.body, { look: {}, nesting: 0, listDepth: 0 });
  return { blocks, notes: reading.notes, files: reading.files };
}

function headingRank(element: Element): number {
  return Number(/^h(\d)$/.exec(element.localName)?.[1] ?? element.getAttribute('aria-level')) || 1;
}

function fileIn(address: string): Blob | null {
  const [start, type] = /^data:(image\/[\w.+*-]+);base64,/i.exec(address) ?? [];
  if (!start) return null;
  try {
    const text = atob(address.slice(start.length));
    return new Blob([new Uint8Array(text.length).map((_, at) => text.charCodeAt(at))], { type });
  } catch {
    return null;
  }
}

/** Reads the body, or one cell. */
class BlockReader {
  readonly #reading: Reading;
  readonly #entries: Entry[] = [];
  #inline: Node[] = [];
  /** Pictures wait for the end of their paragraph, line by line. */
  #pictures: Node[][] = [[]];
  #marker: Marker | undefined;

  constructor(reading: Reading) {
    this.#reading = reading;
  }

  read(element: Element, place: Place): Node[] {
    this.#element(element, place);
    this.#endParagraph(place);
    return nestLists(this.#entries);
  }

  #element(element: Element, outer: Place): void {
    refuseIf(outer.nesting > depthMax, 'tooDeep');
    const style = this.#reading.styleOf(element);
    if (isHidden(element, style) || this.#readWhole(element, style, outer)) return;
    const isBlock = element.matches(blockTags);
    if (isBlock) this.#endParagraph(outer);
    const place = {
      ...outer,
      ...(element.matches(headingTags)
        ? { heading: headingRank(element) }
        : this.#enterList(element, style, outer)),
      look: this.#lookOf(element, style, outer.look),
      nesting: outer.nesting + 1,
    };
    const first = this.#entries.length;
    if (element instanceof HTMLTableElement) this.#table(element, place);
    else
      for (const child of element.childNodes) {
        if (child instanceof Element) this.#element(child, place);
        else if (child instanceof Text) this.#text(child.data, place.look);
      }
    if (isBlock) this.#endParagraph(place);
    if (element.localName === 'figure' && element.querySelector('figcaption')) this.#figure(first);
    if (place.listDepth !== outer.listDepth || element.localName === 'li') this.#marker = undefined;
  }

  /** True for an element whose content is not read as text. */
  #readWhole(element: Element, style: Style, place: Place): boolean {
    const { notes } = this.#reading;
    if (style['mso-list'] === 'ignore' && !place.heading) {
      const label = element.textContent.trim();
      this.#marker = markerOf(label);
      if (this.#marker === 'next' || /\d\.\d/.test(label)) notes.add('letters');
      return this.#marker !== undefined;
    }
    if (element.localName === 'br') {
      this.#inline.push(nodes.lineBreak.create());
      this.#pictures.push([]);
    } else if (element.matches('[style*=mso-tab-count]')) this.#text('\t', { keepsBreaks: true });
    else if (element.matches(noteNumbers)) this.#noteNumber(element);
    else if (element.matches('img, figure[data-embed]')) this.#picture(element);
    else if (element.matches('svg, math, video, audio, iframe, object, embed, canvas')) notes.add('objects');
    else if (style['mso-element'] === 'comment-list' || element.matches('.msocomanchor'))
      notes.add('comments');
    else return false;
    return true;
  }

  /** A bare number would join the figure beside it, and « [1] » cites a source in a dossier. */
  #noteNumber(element: Element): void {
    const space = /sym$/.test(element.className) ? ' ' : '';
    this.#reading.notes.add('footnotes');
    this.#text(` (note ${element.textContent.replace(/[[\]]/g, '').trim()})${space}`, {});
  }

  #lookOf(element: Element, style: Style, outer: Look): Look {
    const { notes } = this.#reading;
    const look = lookOf(outer, style);
    const href = element.localName === 'a' ? element.getAttribute('href')?.trim() : undefined;
    // The browser may have completed a link within the document with the editor's own address.
    if (href?.startsWith(`${location.origin}${location.pathname}#`)) return look;
    if (href && isLinkAddress(href)) return { ...look, href };
    if (href && !href.startsWith('#')) notes.add('links');
    const line = style['text-decoration'] ?? '';
    if (line.includes('line-through')) notes.add('struck');
    const isUnderlined = line.includes('underline') && !element.closest('a') && !element.querySelector('a');
    if (isUnderlined || style['mso-highlight']) notes.add('decoration');
    return look;
  }

  #enterList(element: Element, style: Style, { list, listDepth }: Place): Partial<Place> {
    const numberIn = (name: string): number | undefined => {
      const text = element.getAttribute(name) ?? '';
      return /^\d{1,6}$/.test(text) ? Number(text) : undefined;
    };
    if (element.matches('ol[type]:not([type="1"])') || /alpha|roman/.test(style['list-style-type'] ?? ''))
      this.#reading.notes.add('letters');
    if (element.matches('ul, ol')) {
      const next = element.localName === 'ol' ? (numberIn('start') ?? 1) : 'bullet';
      return { listDepth: listDepth + 1, list: { next } };
    }
    if (element.localName === 'li') {
      this.#marker = 'bullet';
      if (typeof list?.next === 'number') {
        this.#marker = numberIn('value') ?? list.next;
        list.next = this.#marker + 1;
      }
      return { listDepth: numberIn('aria-level') || numberIn('data-aria-level') || listDepth || 1 };
    }
    const level = /level([1-9])/.exec(style['mso-list'] ?? '')?.[1];
    if (!level) return {};
    this.#marker ??= 'bullet';
    return { listDepth: Number(level) };
  }

  #text(text: string, look: Look): void {
    this.#reading.characters += text.trim().length;
    refuseIf(this.#reading.characters > charactersMax, 'tooLarge');
    for (const node of textNodes(text, look)) this.#inline.push(node);
  }

  #endParagraph({ heading, listDepth }: Place): void {
    const lines = tidyLines(this.#inline);
    if (lines.length > 0) {
      const node = heading
        ? this.#heading(lines, heading)
        : paragraphOf(joined(lines, nodes.lineBreak.create()));
      const depth = this.#marker === undefined ? listDepth : listDepth || 1;
      this.#entries.push({ node, depth, marker: this.#marker });
      this.#marker = undefined;
    }
    this.#add(this.#pictures.flatMap((line) => inLine(line, this.#reading.files)));
    this.#inline = [];
    this.#pictures = [[]];
  }

  #heading(lines: Node[][], rank: number): Node {
    const content = joined(lines, schema.text(' ')).map((node) =>
      node.mark(marks.bold.removeFromSet(node.marks)),
    );
    return nodes.heading.create({ level: rank <= this.#reading.topHeading ? 1 : 2 }, content);
  }

  #add(blocks: readonly Node[]): void {
    for (const node of blocks) this.#entries.push({ node, depth: 0 });
    refuseIf(this.#entries.length > blocksMax, 'tooLarge');
  }

  #picture(element: Element): void {
    const { syntax, notes, files } = this.#reading;
    if (syntax === 1) {
      notes.add('noPictures');
      return;
    }
    const [, kind, address = ''] =
      /^(image|block):([\w-]{0,80})$/.exec(element.getAttribute('data-embed') ?? '') ?? [];
    const label = (element.getAttribute('alt') ?? element.textContent).replace(/[ \t\r\n]+/g, ' ').trim();
    const named = kind === 'block' ? { id: address } : readPictureAddress(address);
    const node = nodes.embed.create({ kind, label, width: pastedWidth(element), ...named });
    const file = fileIn(element.getAttribute('src') ?? '');
    if (file) files.set(node, file);
    else if (!named.id) notes.add('picturesAsked');
    this.#pictures.at(-1)?.push(node);
  }

  /** Its entries start at `first`. */
  #figure(first: number): void {
    const blocks = this.#entries.slice(first).map(({ node }) => node);
    const node = captioned(blocks, this.#reading.files);
    if (node) this.#entries.splice(first, blocks.length, { node, depth: 0 });
  }

  #table(element: HTMLTableElement, place: Place): void {
    const { syntax, notes, styleOf } = this.#reading;
    refuseIf(element.querySelectorAll('td, th').length > blocksMax, 'tableTooLarge');
    if (element.caption) this.#element(element.caption, place);
    // Word and Excel end a table with an empty row that only sets the widths.
    const isShown = (row: Element): boolean =>
      !isHidden(row, styleOf(row)) && !(row.matches('[height="0"]') && row.textContent.trim() === '');
    const all = [...element.rows];
    const shown = all.map(isShown);
    const rows = all.flatMap((row, y) => {
      if (!shown[y]) return [];
      const inner = { look: lookOf(place.look, styleOf(row)), nesting: place.nesting + 3, listDepth: 0 };
      const cells = [...row.cells].map((cell) => ({
        blocks: new BlockReader(this.#reading).read(cell, inner),
        colspan: cell.colSpan,
        rowspan: shown.slice(y, y + (cell.rowSpan || all.length)).filter(Boolean).length,
      }));
      return [cells];
    });
    const blocks = rows.flat().flatMap((cell) => cell.blocks);
    const withoutTable = rows.flat().length <= 1 ? blocks : galleryOf(rows, this.#reading.files);
    if (withoutTable) {
      this.#add(withoutTable);
      return;
    }
    const table = pastedTable(rows, rows.length > 1 && element.dataset['header'] !== 'false');
    const pictures = blocks.filter(({ type }) => type === nodes.embed);
    if (pictures.length > 0) notes.add('picturesMoved');
    if (blocks.some((block) => !block.isTextblock && !block.isAtom)) notes.add('cellLines');
    if (syntax === 1) notes.add('noTables');
    else if (table.hasHeader && !element.querySelector('th')) notes.add('header');
    this.#add(syntax === 1 ? readBlocks(tableAsList(table), 1) : [tableOf(table), ...pictures]);
  }
}
