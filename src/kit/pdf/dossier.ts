// A long document that people wrote, with their tables and pictures, in the style of a brochure.

import type { Lang } from '../base/i18n.ts';
import { sha256 } from '../base/ids.ts';
import type { MarkdownReading, MarkdownRun } from '../formats/markdown-tree.ts';
import type { Picture, Profile } from './brochure.ts';
import type { PdfBar, PdfBlock, PdfDocument, PdfFact } from './pdf-document.ts';

export interface WrittenCell {
  readonly x: number;
  readonly y: number;
  readonly colspan: number;
  readonly rowspan: number;
  readonly runs: readonly MarkdownRun[];
  /** Aligned right. */
  readonly isNumber: boolean;
}

export interface WrittenTable {
  readonly kind: 'writtenTable';
  readonly caption?: string;
  readonly headerRows: number;
  /** Each column's share of the width. They add up to 1. */
  readonly widths: readonly number[];
  /** In points: smaller where there are many columns. */
  readonly fontSize: number;
  /** Row by row. */
  readonly cells: readonly WrittenCell[];
}

/** A PDF takes `svg` if there is one. A DOCX takes `picture`. */
export interface DossierMap {
  readonly kind: 'map';
  readonly svg: string | null;
  readonly picture: Picture | null;
  readonly alt: string;
  readonly credit: string;
  readonly places: readonly PdfBar[];
}

/** Values that a PDF draws itself. `columns` are dates, from the earliest. A DOCX takes `picture` if there is one. */
export interface Drawing {
  readonly kind: 'drawing';
  readonly shape: 'bars' | 'columns' | 'steps' | 'dots';
  readonly items: readonly (PdfBar & { readonly isHighlighted?: boolean | undefined })[];
  readonly dots?: { readonly lit: number; readonly all: number; readonly text: string };
  readonly picture?: Picture | null;
}

/** Numbered from 1, in their order. */
export interface Ranking {
  readonly kind: 'ranking';
  readonly items: readonly (Profile & { readonly figures: readonly PdfFact[] })[];
}

export type DataContent =
  | Drawing
  | Ranking
  | Extract<PdfBlock, { kind: 'figures' | 'chart' }>
  | { readonly kind: 'profiles'; readonly items: readonly Profile[] }
  | DossierMap;

export interface DataBlock {
  readonly kind: 'data';
  readonly title: string;
  readonly content: DataContent;
  /** Under the content: its source or, where it has a note, its caveat. */
  readonly source: string;
  /** The line under the title, which may be blank, and the number of its note, if it has one. */
  readonly noted?: { readonly caption: string; readonly number: number | null };
}

/** One page after the cover. A PDF puts its drawings side by side, and shrinks it if it is too long. */
export interface FirstPage {
  readonly title: string;
  /** Who asks for what. */
  readonly lead: string;
  /** It may be blank. */
  readonly summary: { readonly text: string; readonly lang: Lang | undefined };
  readonly blocks: readonly DataBlock[];
}

/** `width` is in millimetres, as its writer asked for it. */
export interface RowPicture {
  readonly picture: Picture;
  readonly caption: string;
  readonly width: number | null;
}

/** Pictures side by side, or one that has a width. */
export interface PictureRow {
  readonly kind: 'pictureRow';
  readonly pictures: readonly RowPicture[];
}

export type DossierBlock =
  | PdfBlock
  /** Its headings come below the second level, or in a PDF below the first if no second comes before it. */
  | { readonly kind: 'writtenText'; readonly text: string; readonly reading?: MarkdownReading }
  | WrittenTable
  | PictureRow
  | { readonly kind: 'writtenPicture'; readonly picture: Picture; readonly caption: string }
  | DataBlock
  /** Numbered from 1. */
  | { readonly kind: 'numberedNotes'; readonly notes: readonly string[] };

/** An uploaded file at the end of a dossier's PDF. */
export interface Appendix {
  /** Neighbours that share it have one line in the contents. */
  readonly chapter: string;
  readonly title: string;
  /** Null if its pages cannot be shown. It then gets one page, with `remark`. */
  readonly pdf: {
    readonly sha256: string;
    readonly pages: number;
    open(): Promise<ReadableStream<Uint8Array> | null>;
  } | null;
  readonly remark: string;
}

/** What a DOCX needs to be imported again: see `docx-marks.ts`. */
export interface BlockKeys {
  /** On each block of an answer. The block before the first is its heading. */
  readonly answerKey?: string;
  /** On a picture, on a data block, and on the sentence that stands for a missing block or picture. */
  readonly embedKey?: string;
}

export interface Dossier extends Omit<PdfDocument, 'blocks'> {
  readonly layout: 'dossier';
  readonly subtitle: string;
  /** Below the title. */
  readonly coverText: string;
  readonly coverPicture: Picture | null;
  /** 2 lists the second level of headings in a PDF's contents too. */
  readonly contentsDepth?: 1 | 2;
  readonly firstPage?: FirstPage;
  /** Comes before the contents in a PDF. */
  readonly opening: readonly PdfBlock[];
  readonly blocks: readonly DossierBlock[];
  /** A PDF that shows pages of these does not meet its `standard`. */
  readonly appendices?: readonly Appendix[];
}

export function isDossier(document: object): document is Dossier {
  return 'layout' in document && document.layout === 'dossier';
}

export function pictureFileName({ jpeg }: Picture): string {
  return `${sha256(jpeg)}.jpg`;
}

/** The pictures of its texts, by file name. They are most of its size, so they are kept out of JSON and XML. */
export function pictureFiles({ blocks }: Dossier): Map<string, Buffer> {
  const pictures = blocks.flatMap((block) => {
    if (block.kind === 'pictureRow') return block.pictures.map(({ picture }) => picture);
    return block.kind === 'writtenPicture' ? block.picture : [];
  });
  return new Map(pictures.map((picture) => [pictureFileName(picture), picture.jpeg]));
}
