// Hidden bookmarks that say what each part of a dossier's DOCX is, so that the file can be imported again.
// Their names are in files that people keep: never change how they are made.
import { sha256 } from '../base/ids.ts';
import { cleanCharacters } from '../formats/clean-characters.ts';
import { type BlockKeys, type DocumentPart, type Picture, picturesOf } from './designed-document.ts';

/**
 * `generated`: written by Totem, outside the answers. `question`: the heading before an answer. `written`: the team's own text.
 * `blank`: stands for a missing answer or picture. `title` and `data`: a data block.
 */
export type MarkKind = 'generated' | 'question' | 'written' | 'blank' | 'title' | 'data';

export interface DocxMark {
  readonly kind: MarkKind;
  /** Hexadecimal. Twenty digits at most in a bookmark, since Word cuts a name at 40 characters. */
  readonly key: string;
}

export interface ReadMark extends DocxMark {
  readonly name: string;
  /** Its place among the marks of the exported file. */
  readonly rank: number;
  /** The `wordsHash` of what it surrounded when the file was exported. */
  readonly hash: string;
}

const kinds: readonly MarkKind[] = ['generated', 'question', 'written', 'blank', 'title', 'data'];
const markName = /^_Tm([0-5])(\d{1,4})_([0-9a-f]{0,20})_([0-9a-f]{8})$/;

export function readMark(name: string): ReadMark | null {
  const [, digit, rank, key = '', hash = ''] = markName.exec(name) ?? [];
  const kind = kinds[Number(digit)];
  return kind ? { name, kind, rank: Number(rank), key, hash } : null;
}

/** Of letters and digits only, since a word processor may change spaces, signs and capitals when it saves. */
export function wordsHash(text: string): string {
  const letters = cleanCharacters(text).toUpperCase();
  return sha256(letters.replace(/[^\p{L}\p{N}]/gu, '')).slice(0, 8);
}

/** The mark that starts at this block, if one does. */
export function markAt(blocks: readonly (DocumentPart & BlockKeys)[], rank: number): DocxMark | null {
  const [before, block, after] = [blocks[rank - 1], blocks[rank], blocks[rank + 1]];
  if (block?.answerKey) {
    const key =
      block.embedKey ??
      picturesOf(block)
        .map((picture: Picture & BlockKeys) => picture.embedKey ?? '')
        .join('');
    if (block.kind === 'block') return { kind: 'title', key };
    return { kind: block.kind === 'paragraph' ? 'blank' : 'written', key };
  }
  if (after?.answerKey) return { kind: 'question', key: after.answerKey };
  const isChapter = block?.kind === 'heading' && block.level === 1;
  return isChapter || before?.answerKey ? { kind: 'generated', key: '' } : null;
}

export interface ExportedPicture {
  readonly key: string;
  readonly widthMm: number;
  readonly isBeside: boolean;
}

const unitsPerMillimetre = 36_000;

/** The name of an answer's picture says which it is, and how it was laid out. */
export function readPictureName(name: string): ExportedPicture | null {
  const [, key, width, rank] = /^Totem ([0-9a-f]+) (\d+) (\d+)/.exec(name) ?? [];
  return key ? { key, widthMm: Number(width) / unitsPerMillimetre, isBeside: rank !== '0' } : null;
}

/** `keys` are those of a row's pictures, all of one length. A lone picture's caption gets the style that says so. */
function withPictureNames(xml: string, keys: string): string {
  const picture = /(<wp:extent cx="(\d+).*?<wp:docPr [^>]*?name=")[^"]*/gs;
  const length = keys.length / (xml.match(picture)?.length ?? 1);
  let rank = -1;
  const named = xml.replace(picture, (_, before: string, width: string) => {
    rank += 1;
    return `${before}Totem ${keys.slice(rank * length, (rank + 1) * length)} ${width} ${rank}`;
  });
  return rank > 0 ? named : named.replace('</w:p><w:p><w:pPr>', '$&<w:pStyle w:val="Caption"/>');
}

const captionStyle = '<w:style w:type="paragraph" w:styleId="Caption"><w:name w:val="caption"/></w:style>';

/** The style of an empty paragraph that starts a marked part. `withBookmarks` removes it. */
export function boundaryStyle({ kind, key }: DocxMark): string {
  return `TotemMark-${kinds.indexOf(kind)}-${key}`;
}

const boundary = /<w:p><w:pPr><w:pStyle w:val="TotemMark-(\d)-([0-9a-f]*)"\/><\/w:pPr><\/w:p>/;
const firstParagraph = /<w:p>(?:<w:pPr>.*?<\/w:pPr>)?/s;
/** Beside a table, in which LibreOffice would lose one end of a bookmark. */
const thinParagraph =
  '<w:p><w:pPr><w:keepNext/><w:spacing w:after="0" w:line="20" w:lineRule="exact"/></w:pPr></w:p>';
/** Above the library's own. */
const firstBookmarkId = 1e9;

/** Each bookmark starts and ends inside a paragraph: between two, LibreOffice would move it to a neighbour. */
function withBookmarks(documentXml: string): string {
  const pieces = ['0', '', ...documentXml.split(boundary)];
  const parts: string[] = [];
  for (let at = 0; at < pieces.length; at += 3) {
    const [digit = '', key = '', content = ''] = pieces.slice(at, at + 3);
    if (kinds[Number(digit)] === 'written' || !content.includes('</w:p>')) {
      parts.push(key === '' ? content : withPictureNames(content, key));
      continue;
    }
    const xml = content
      .replace(/^<w:tbl>/, `${thinParagraph}$&`)
      .replace(/<\/w:tbl>(?=$|<w:sectPr)/, `$&${thinParagraph}`);
    const end = xml.lastIndexOf('</w:p>');
    const text = [...xml.matchAll(/<w:t(?: [^>]*)?>([^<]*)/g)].map(([, one = '']) => one).join('');
    const name = `_Tm${digit}${parts.length}_${key}_${wordsHash(text.replace(/&#?\w+;/g, ''))}`;
    const id = firstBookmarkId + parts.length;
    const opened = xml
      .slice(0, end)
      .replace(firstParagraph, `$&<w:bookmarkStart w:name="${name}" w:id="${id}"/>`);
    parts.push(`${opened}<w:bookmarkEnd w:id="${id}"/>${xml.slice(end)}`);
  }
  return parts.join('');
}

/** A part of the file, by its name. Word is told to leave the pictures as they are, or they would come back as new ones. */
export function withMarks(name: string, xml: string): string {
  if (name === 'word/document.xml') return withBookmarks(xml);
  if (name === 'word/styles.xml') return xml.replace('</w:styles>', `${captionStyle}$&`);
  return name === 'word/settings.xml'
    ? xml.replace('</w:settings>', '<w:doNotAutoCompressPictures/>$&')
    : xml;
}
