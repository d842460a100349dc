// A document with a cover or a band, colours, pictures and blocks: a dossier, a report, a press kit or a booklet.
import type { Lang } from '../base/i18n.ts';
import { sha256 } from '../base/ids.ts';
import type { Block, Item, Profile } from '../blocks/block.ts';
import type { ImageFile } from '../files/stored-image.ts';
import type { MarkdownReading, MarkdownRun } from '../formats/markdown-tree.ts';
import type { PdfBlock, PdfDocument, PdfFact } from './pdf-document.ts';

/** A photograph, with its size in pixels. */
export interface Picture {
  readonly jpeg: Buffer;
  readonly width: number;
  readonly height: number;
  readonly alt: string;
  /** May be blank. */
  readonly credit: string;
}

/** A short text under its own heading. */
export interface Story {
  readonly title: string;
  readonly titleLang: Lang;
  readonly paragraphs: readonly string[];
  /** Of `paragraphs`. */
  readonly lang: Lang;
  readonly picture: Picture | null;
}

export interface ContactLine {
  readonly text: string;
  readonly link: string | null;
}

/** The last part. In a PDF it fills the rest of the last page. */
export interface ContactBlock {
  readonly kind: 'contact';
  readonly title: string;
  readonly name: string;
  readonly address: readonly string[];
  readonly lines: readonly ContactLine[];
}

/** Notes, then what they have in common. A `label` and `shared` may be blank. */
export interface NoteGroup {
  readonly notes: readonly { readonly number: number; readonly label: string; readonly text: string }[];
  readonly shared: string;
}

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
  /** Totem's own tables have only a rule under each row, and a stronger one above a total. */
  readonly isRuled: boolean;
  readonly totalRows: readonly number[];
  /** Row by row. */
  readonly cells: readonly WrittenCell[];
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

export interface BlockPart {
  readonly kind: 'block';
  readonly block: Block;
  /** A `notes` part must hold it. Without it, the block's own note is printed under the block. */
  readonly noteNumber?: number | undefined;
  /** Likewise, for each of its figures. */
  readonly itemNotes?: readonly number[];
  /** The name of each profile is a heading of level 1. */
  readonly hasHeadings?: boolean;
  /** A JPEG of its SVG, which saves a DOCX from making one. */
  readonly bitmap?: ImageFile | undefined;
  /** The rows of its picture at which a page of a DOCX may end. */
  readonly breaks?: readonly number[] | undefined;
}

export type DocumentPart =
  | PdfBlock
  | BlockPart
  /** Small charts side by side: see `inRows`. */
  | { readonly kind: 'row'; readonly parts: readonly BlockPart[] }
  /** Four at most, side by side. A panel starts with figures, which are its head, and then lists figures or profiles. */
  | { readonly kind: 'panels'; readonly panels: readonly (readonly BlockPart[])[] }
  /** Its headings come below the second level, or in a PDF below the first if no second comes before it. */
  | { readonly kind: 'writtenText'; readonly text: string; readonly reading?: MarkdownReading }
  | WrittenTable
  | PictureRow
  | { readonly kind: 'writtenPicture'; readonly picture: Picture; readonly caption: string }
  /** A plain text in larger type. */
  | { readonly kind: 'lead'; readonly text: string; readonly lang?: Lang | undefined }
  /** A text in Markdown, in larger type, and who signs it. */
  | { readonly kind: 'foreword'; readonly text: string; readonly lang: Lang; readonly by: string }
  /** It follows a heading of level 1. */
  | { readonly kind: 'stories'; readonly items: readonly Story[] }
  | { readonly kind: 'notes'; readonly groups: readonly NoteGroup[] }
  | ContactBlock;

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

/** Without `cover`, its title is on a band at the top of the first page. A label of `meta` may be blank. */
export interface DesignedDocument extends Omit<PdfDocument, 'blocks'> {
  readonly layout: 'designed';
  readonly subtitle: string;
  /** Below the title. */
  readonly coverText?: string;
  /** A PDF crops it to 3:2. */
  readonly coverPicture?: Picture | null;
  /** An address, as a QR code beside `meta` in a PDF. */
  readonly coverLink?: string;
  /** 2 lists the second level of headings in a PDF's contents too. */
  readonly contentsDepth?: 1 | 2;
  /** Comes before the contents. */
  readonly opening?: readonly DocumentPart[];
  readonly blocks: readonly DocumentPart[];
  /** The stored images of its blocks, by hash. A block is drawn without one that is absent. */
  readonly images?: ReadonlyMap<string, Buffer>;
  /** Its DOCX has the marks of `docx-marks.ts`. */
  readonly isImportable?: boolean;
  /** A PDF that shows pages of these does not meet its `standard`. */
  readonly appendices?: readonly Appendix[];
}

export function isDesigned(document: object): document is DesignedDocument {
  return 'layout' in document;
}

export function blockPart(block: Block, noteNumber?: number): BlockPart {
  return { kind: 'block', block, noteNumber };
}

/** A figure whose value is already a text. */
export function printedFigure({ label, value, note }: PdfFact & { readonly note?: string }): Item {
  return { label, note, value: { precision: 'stored', amount: null, unit: null, text: value } };
}

/** Numbered from 1. */
export function numberedNotes(texts: readonly string[]): DocumentPart {
  const groups = texts.map((text, rank) => ({ notes: [{ number: rank + 1, label: '', text }], shared: '' }));
  return { kind: 'notes', groups };
}

const smallChartItemsMax = 8;

function isSmallChart(part: DocumentPart): part is BlockPart {
  if (part.kind !== 'block' || part.block.kind !== 'chart') return false;
  return part.block.shape !== 'parts' && part.block.items.length <= smallChartItemsMax;
}

/** The same parts, where small charts that follow each other share a row. */
export function inRows(parts: readonly DocumentPart[], columnsMax: number): DocumentPart[] {
  const rows: DocumentPart[][] = [];
  for (const part of parts) {
    const last = rows.at(-1);
    if (last && last.length < columnsMax && [...last, part].every(isSmallChart)) last.push(part);
    else rows.push([part]);
  }
  return rows.flatMap((row) => (row.length > 1 ? { kind: 'row', parts: row.filter(isSmallChart) } : row));
}

export function pictureFileName({ jpeg }: Picture): string {
  return `${sha256(jpeg)}.jpg`;
}

export function imageFileName({ sha256: hash, format }: NonNullable<Profile['image']>): string {
  return `${hash}.${format === 'png' ? 'png' : 'jpg'}`;
}

/** Null for an SVG, and for a lost file. */
export function storedPicture(block: Block, images: DesignedDocument['images']): Picture | null {
  if (block.kind !== 'picture' || 'svg' in block.image) return null;
  const jpeg = images?.get(block.image.sha256);
  return jpeg ? { ...block.image, jpeg, alt: block.alt, credit: block.credit ?? '' } : null;
}

export function picturesOf(part: DocumentPart): Picture[] {
  if (part.kind === 'pictureRow') return part.pictures.map(({ picture }) => picture);
  if (part.kind === 'stories') return part.items.flatMap(({ picture }) => picture ?? []);
  return part.kind === 'writtenPicture' ? [part.picture] : [];
}

/** Its pictures and logos, by file name. They are most of its size, so they are kept out of JSON and XML. */
export function pictureFiles(document: DesignedDocument): Map<string, Buffer> {
  const { opening = [], coverPicture, images } = document;
  const parts = [...opening, ...document.blocks];
  const blocks = parts.flatMap((part) => (part.kind === 'block' ? part.block : []));
  const pictures = [
    coverPicture,
    ...parts.flatMap(picturesOf),
    ...blocks.map((one) => storedPicture(one, images)),
  ];
  const files = new Map<string, Buffer>();
  for (const picture of pictures) if (picture) files.set(pictureFileName(picture), picture.jpeg);
  for (const { image } of blocks.flatMap((block) => (block.kind === 'profiles' ? block.items : []))) {
    const bytes = image && images?.get(image.sha256);
    if (bytes) files.set(imageFileName(image), bytes);
  }
  return files;
}
