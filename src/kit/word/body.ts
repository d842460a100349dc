// Goes through the paragraphs and tables of the body, and of each cell, text box and note.
import type { Node } from 'prosemirror-model';
import { cellLines, joined } from '../editor/html-table.ts';
import { textNodes, tidyLines } from '../editor/html-text.ts';
import { nodes, paragraphOf, schema } from '../editor/schema.ts';
import { inPageOrder } from './box-order.ts';
import { withCaptions } from './captions.ts';
import { type Field, hidesText } from './fields.ts';
import { eachContent, isDeleted } from './markup.ts';
import type { WordPicture } from './model.ts';
import { noteFinder } from './notes.ts';
import { headingLevel, layOut, looksLikeEntry, plainText, withStyleDepth } from './paragraphs.ts';
import { type Item, type Origin, type Place, type Reading, spend } from './reading.ts';
import { type Content, type Flow, RunReader } from './runs.ts';
import { type Chain, namesOf } from './styles.ts';
import { cellBlocks, readTable } from './tables.ts';
import { child, valueAt, type Xml } from './xml.ts';

/** A longer paragraph is body text, to which somebody gave a level by mistake. */
const headingLengthMax = 400;

const emptyContent = (): Content => ({ inline: [], drawings: [], notes: [], hasSequence: false });

export function readBody(reading: Reading): Item[] {
  const findNote = noteFinder(reading);
  const top: Place = { part: reading.file.main, tags: [], tableStyle: [], fill: undefined, isInNote: false };
  const readNote: Flow['readNote'] = (reference, mark) => {
    const { number, source } = findNote(reference, mark);
    // The note's own bookmarks are not those of the paragraph that calls it.
    const inNote: Reading = { ...reading, bookmarks: { open: new Map(), met: new Set() } };
    const place = { ...top, part: source?.part ?? top.part, isInNote: true };
    const items = readFlow(source?.element, place, { reading: inNote, readNote });
    if (!source) reading.notices.add('unknown');
    if (items.some(({ kind }) => kind === 'pictures')) reading.notices.add('notePictures');
    if (items.some(({ kind }) => kind === 'table')) reading.notices.add('cellLines');
    const lines = joined(cellLines(cellBlocks(items)), nodes.lineBreak.create());
    return { number, blocks: [paragraphOf([schema.text(`(note ${number}) `), ...lines])] };
  };
  return readFlow(child(top.part.root, 'w:body'), top, { reading, readNote });
}

function readFlow(
  parent: Xml | undefined,
  outer: Place,
  shared: Omit<Flow, 'fields'>,
  fields?: Field[],
): Item[] {
  const flow: Flow = { ...shared, fields: fields ?? [] };
  const { reading } = flow;
  const isBody = parent?.name === 'w:body';
  const items: Item[] = [];
  /** The paragraph whose mark is not shown, and whose text therefore goes on in the next. */
  let waiting: { content: Content; end: () => void } | undefined;
  const endWaiting = (): void => {
    waiting?.end();
    waiting = undefined;
  };
  eachContent(parent, reading, outer.tags, (element, tags) => {
    const place = { ...outer, tags };
    const known = items.length;
    if (element.name === 'w:tbl') {
      endWaiting();
      const readCell = (cell: Xml, inner: Place): Item[] => readFlow(cell, inner, shared, flow.fields);
      for (const item of readTable(element, place, reading, readCell)) items.push(item);
    } else if (/^(w:(p|r|hyperlink)|m:oMath(Para)?)$/.test(element.name)) {
      const paragraph = element.name === 'w:p' ? element : { ...element, name: 'w:p', children: [element] };
      const content = waiting?.content ?? emptyContent();
      const { goesOn, toItems } = readParagraph(paragraph, place, flow, content);
      waiting = { content, end: () => items.push(...toItems()) };
      if (!goesOn) endWaiting();
      const last = items.at(-1);
      if (!goesOn && items.length === known && last?.kind === 'text')
        items[known - 1] = { ...last, hasRoomAfter: true };
    } else return false;
    if (isBody) takeNotices(items, known, reading);
    return true;
  });
  endWaiting();
  if (isBody) takeNotices(items, items.length, reading);
  // A field whose code never ends has taken the text that follows.
  if (!fields && flow.fields.some(hidesText)) reading.notices.add('unknown');
  return withCaptions(items);
}

/** The items from `first` on take the recent notices. What left no item is told with the item before it. */
function takeNotices(items: Item[], first: number, { notices: { recent } }: Reading): void {
  if (recent.size === 0) return;
  const last = items.findLastIndex(({ kind }) => kind !== 'gap');
  if (last < 0) {
    // The item that follows a table of contents must not be taken for its title.
    recent.delete('contents');
    return;
  }
  for (let rank = Math.min(first, last); rank <= last; rank += 1) {
    const item = items[rank];
    if (item) items[rank] = { ...item, notices: [...new Set([...(item.notices ?? []), ...recent])] };
  }
  recent.clear();
}

function readParagraph(
  paragraph: Xml,
  place: Place,
  flow: Flow,
  content: Content,
): { goesOn: boolean; toItems: () => Item[] } {
  const { reading } = flow;
  const id = valueAt(paragraph, 'w:pPr', 'w:pStyle') ?? '';
  const style = reading.styles.ofParagraph(id);
  const level = headingLevel(paragraph, style, id);
  const setting = { place, style, isHeading: level !== null, isEntry: looksLikeEntry(paragraph, style) };
  const runs = new RunReader(paragraph, flow, setting, content);
  runs.read(paragraph);
  const mark = child(paragraph, 'w:pPr', 'w:rPr');
  const isEmpty = content.drawings.length === 0 && content.inline.every((node) => !node.textContent.trim());
  const isMarkDeleted = isDeleted(mark, reading);
  const isMarkGone = isMarkDeleted || (runs.lookOf(mark).isHidden && (isEmpty || level === null));
  // Word makes a list start at a chosen number by adding hidden, empty items.
  const isCounted = isEmpty && isMarkGone && !isMarkDeleted;
  if (isCounted && reading.numbering.next(paragraph, style)?.label) reading.notices.add('hidden');
  const isDropCap = /^(drop|margin)$/.test(
    child(paragraph, 'w:pPr', 'w:framePr')?.attributes['dropCap'] ?? '',
  );
  const toItems = (): Item[] => {
    if (isEmpty && isMarkGone) return [];
    if (namesOf(style)[0] === 'toc heading' && !isEmpty) {
      reading.notices.add('contents');
      if (content.drawings.length === 0) return [];
    }
    return itemsOf(content, { paragraph, id, style, level, place }, flow);
  };
  return { goesOn: isMarkGone || isDropCap, toItems };
}

interface Described {
  readonly paragraph: Xml;
  readonly id: string;
  readonly style: Chain;
  readonly level: number | null;
  readonly place: Place;
}

function itemsOf(content: Content, { paragraph, id, style, level, place }: Described, flow: Flow): Item[] {
  const { reading } = flow;
  const numbered = withStyleDepth(reading.numbering.next(paragraph, style), style);
  const { lines, above, below } = layOut(content, reading);
  const hasText = lines.length > 0 || Boolean(numbered?.label);
  const origin: Origin = { style: id, tags: place.tags, bookmarks: [...reading.bookmarks.met], notes: [] };
  const rowItem = (pictures: WordPicture[]): Item =>
    pictures.length > 0
      ? { ...origin, kind: 'pictures', pictures, hasCaption: false }
      : { ...origin, kind: 'gap' };
  const textItem = (text: Node[][]): Item & { kind: 'text' } => ({
    ...origin,
    kind: 'text',
    lines: text,
    level: null,
    numbered: undefined,
    isCaption: false,
  });
  const isHeading = lines.length > 0 && plainText(lines).length <= headingLengthMax;
  const text: Item = {
    ...textItem(lines),
    notes: content.notes,
    level: isHeading ? level : null,
    numbered,
    isCaption: content.hasSequence || namesOf(style).includes('caption'),
  };
  // A heading opens its part, pictures included.
  const [before, after] = text.level === null ? [above, below] : [[], [...above, ...below]];
  const items = [...before.map(rowItem), ...(hasText ? [text] : []), ...after.map(rowItem)];
  if (items.some(({ kind }) => kind !== 'gap')) reading.bookmarks.met.clear();
  spend(reading, 'items', items.length);
  const boxes = content.drawings.flatMap((drawing) => drawing.boxes);
  const inBoxes = inPageOrder(boxes, reading).flatMap(({ content: box }) => {
    if (typeof box !== 'string') return readFlow(box, { ...place, tableStyle: [], fill: 'any' }, flow);
    spend(reading, 'characters', box.length);
    return [textItem(tidyLines(textNodes(box, { keepsBreaks: true })))];
  });
  return [...items, ...inBoxes];
}
