// What the reader of Word files gives. It is plain data, so a worker or a process can send it.
import type { Marker } from '../editor/html-lists.ts';
import { docxBytesMax } from '../editor/paste-limits.ts';
import type { WordNotice, WordRefusal } from './messages.ts';

export const wordBytesMax = docxBytesMax;

export type WordReading = { readonly document: WordDocument } | { readonly refusal: WordRefusal };

export interface WordDocument {
  readonly blocks: readonly WordBlock[];
  /** What was left out or changed, each once, in the order of `wordNotices`. */
  readonly notices: readonly WordNotice[];
}

/** A top-level block. `wordText` turns any run of them into a stored text. */
export interface WordBlock<Picture = WordPicture> {
  /** A `list` holds all its items, and `pictures` one picture or one row of them. */
  readonly kind: 'heading' | 'paragraph' | 'list' | 'table' | 'pictures';
  /** A heading's level in Word, from 1 to 9, and 0 for the style Title. Null for other blocks. */
  readonly level: number | null;
  /** The words without marks. A heading's number is part of them. */
  readonly text: string;
  /** The number that Word puts before a heading or a paragraph, such as `2.1`, or nothing. */
  readonly number: string;
  /** Syntax 2, without a heading's `#` signs. For pictures, only the unreadable ones, as pictures without a file. */
  readonly source: string;
  readonly pictures: readonly Picture[];
  /** The footnotes and endnotes that it calls, in syntax 2. */
  readonly notes: readonly string[];
  /** The id of its first paragraph's style, or of a table's own. Empty when it names none. */
  readonly style: string;
  /** The names of the bookmarks that surround it or start in it. */
  readonly bookmarks: readonly string[];
  /** The tags of the content controls around it, the outermost first. */
  readonly tags: readonly string[];
  /** Those of the document's notices that are about this block, or about what was left out after it. */
  readonly notices: readonly WordNotice[];
  /** An empty paragraph follows it, as a form leaves for an answer. */
  readonly hasRoomAfter?: boolean;
  /** A list's paragraphs, at every depth. */
  readonly items?: readonly WordBlock<Picture>[];
  /** Where one of those paragraphs stands in its list. */
  readonly listed?: { readonly depth: number; readonly marker?: Marker | undefined };
  /** The cells that start in each row of a table, unless it is too large to be a form. */
  readonly rows?: readonly (readonly WordCell<Picture>[])[];
  /** These pictures stood in the table before them, whose cells have them too. */
  readonly isFromTable?: boolean;
}

export interface WordCell<Picture = WordPicture> {
  readonly blocks: readonly WordBlock<Picture>[];
  /** The lines of the table's grid on its left and on its right. */
  readonly start: number;
  readonly end: number;
  readonly rowspan: number;
}

export interface WordPicture {
  /** The whole file, with what Word crops away. Only the part that `crop` leaves may be stored. */
  readonly bytes: Uint8Array;
  /** Read from the bytes. Whoever cannot decode it leaves the picture out, with the notice `pictureFormats`. */
  readonly type: 'image/png' | 'image/jpeg' | 'image/gif' | 'image/webp' | 'image/bmp' | 'image/tiff';
  /** The share that is cut from each side, from 0 to 1. Null for a whole picture. */
  readonly crop: Crop | null;
  /** After the crop, it is mirrored from left to right, then turned clockwise by these degrees. */
  readonly isMirrored: boolean;
  readonly rotation: 0 | 90 | 180 | 270;
  /** As shown in Word. 0 when the file does not say. */
  readonly widthMm: number;
  readonly heightMm: number;
  /** Its width, as a share of the width of the page's text. 1 when the file does not say. */
  readonly share: number;
  /** Word's caption, or else an alternative text that a person wrote. */
  readonly label: string;
  /** Whether `label` is a caption, which the page shows. */
  readonly hasCaption: boolean;
  /** The name that the drawing has in the file, which no reader sees. */
  readonly name: string;
}

export interface Crop {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

export class WordRefused extends Error {
  readonly reason: WordRefusal;

  constructor(reason: WordRefusal) {
    super(reason);
    this.reason = reason;
  }
}

export function refuseIf(isRefused: boolean, reason: WordRefusal): void {
  if (isRefused) throw new WordRefused(reason);
}
