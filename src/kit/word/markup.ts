// The elements that may stand around or between paragraphs, runs, rows and cells alike.
import { type Reading, spend } from './reading.ts';
import { isOn } from './styles.ts';
import { child, shownChildren, valueAt, type Xml } from './xml.ts';

const openBookmarksMax = 100;

/** They show nothing by themselves. */
const silent =
  /^w:(\w+Pr|tblPrEx|tblGrid|proofErr|perm(Start|End)|(comment|move(From|To)|customXml\w+)Range(Start|End))$/;
const wrappers = /^w:(sdtContent|customXml|smartTag|dir|bdo)$/;

/**
 * Calls `read` for each element of content, with the tags of the content controls around it. `read` answers false for
 * one that it does not know, which is then reported, and searched for content.
 */
export function eachContent(
  parent: Xml | undefined,
  reading: Reading,
  tags: readonly string[],
  read: (element: Xml, tags: readonly string[]) => boolean,
): void {
  for (const element of shownChildren(parent)) {
    const { name } = element;
    spend(reading, 'elements');
    if (silent.test(name) || readBookmark(element, reading)) continue;
    if (/^w:(ins|del|moveFrom|moveTo)$/.test(name)) {
      reading.notices.add('trackedChanges');
      if (name === 'w:ins' || name === 'w:moveTo') eachContent(element, reading, tags, read);
    } else if (name === 'w:sdt') {
      const tag = valueAt(element, 'w:sdtPr', 'w:tag');
      if (isOn(child(element, 'w:sdtPr', 'w:showingPlcHdr'))) reading.notices.add('placeholders');
      if (!read(element, tags)) eachContent(element, reading, tag ? [...tags, tag] : tags, read);
    } else if (wrappers.test(name)) eachContent(element, reading, tags, read);
    else if (!read(element, tags)) {
      reading.notices.add('unknown');
      eachContent(element, reading, tags, read);
    }
  }
}

function readBookmark({ name, attributes }: Xml, { bookmarks }: Reading): boolean {
  const { id = '', name: title = '' } = attributes;
  // LibreOffice starts a bookmark again in its last paragraph, under another id, and ends only that one.
  const ended = name === 'w:bookmarkEnd' ? bookmarks.open.get(id) : undefined;
  if (ended !== undefined)
    for (const [other, one] of bookmarks.open) if (one === ended) bookmarks.open.delete(other);
  if (name !== 'w:bookmarkStart') return name === 'w:bookmarkEnd';
  bookmarks.met.add(title);
  if (bookmarks.open.size < openBookmarksMax) bookmarks.open.set(id, title);
  return true;
}

/** Whether the properties of a paragraph's mark, a row or a cell say that it was deleted while changes were tracked. */
export function isDeleted(properties: Xml | undefined, { notices }: Reading): boolean {
  const changes = properties?.children.filter(({ name }) =>
    /^w:(ins|del|move(From|To)|cell(Ins|Del|Merge))$/.test(name),
  );
  if (changes?.length) notices.add('trackedChanges');
  return changes?.some(({ name }) => /del$|moveFrom/i.test(name)) ?? false;
}

/** The colour of a `w:shd`, or `any` for a pattern or a theme's colour. Undefined when it lets the paper show. */
export function fillOf(shading: Xml | undefined): string | undefined {
  const { val = 'clear', fill = 'auto', color = 'auto', themeFill } = shading?.attributes ?? {};
  if (val === 'nil') return undefined;
  if (val === 'solid') return color === 'auto' ? '000000' : color.toUpperCase();
  if (val !== 'clear') return 'any';
  if (fill === 'auto') return themeFill ? 'any' : undefined;
  return fill.toUpperCase();
}
