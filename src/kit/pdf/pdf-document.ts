import type { Lang } from '../base/i18n.ts';
import type { MarkdownReading } from '../formats/markdown-tree.ts';

export interface PdfFact {
  readonly label: string;
  readonly value: string;
}

export type PdfBlock =
  | {
      readonly kind: 'heading';
      readonly level: 1 | 2 | 3;
      readonly text: string;
      readonly lang?: Lang | undefined;
    }
  /** `muted`: small and grey, for a source or a missing answer. `lang`: the text's, where it is not the document's. */
  | {
      readonly kind: 'paragraph';
      readonly text: string;
      readonly muted?: true;
      /** In a PDF, stays on the page where the next block starts. */
      readonly keepWithNext?: true;
      readonly lang?: Lang | undefined;
    }
  /** A text that somebody wrote in Totem's Markdown. Its headings come below the first level, or below `under`. */
  | {
      readonly kind: 'markdown';
      readonly text: string;
      readonly under?: 2;
      readonly lang?: Lang | undefined;
      readonly reading?: MarkdownReading;
    }
  /** Key figures as cards, three to a row. `note` is for the date and the source. */
  | { readonly kind: 'figures'; readonly items: readonly (PdfFact & { readonly note: string })[] }
  /** `text` comes first, such as the place and date. Each signer has room to sign below their name. */
  | {
      readonly kind: 'signatures';
      readonly text: string;
      readonly signers: readonly { readonly capacity: string; readonly name: string }[];
    }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  | {
      readonly kind: 'table';
      readonly caption: string;
      readonly head: readonly string[];
      /** One cell per head; a column of numbers is aligned right. */
      readonly rows: readonly (readonly string[])[];
      /** The length above which a word may be cut anywhere. By default, a column's equal share of the line. */
      readonly wordMax?: number;
    }
  /** `together`: a PDF does not split them between two pages, so they must fit on one. */
  | { readonly kind: 'facts'; readonly rows: readonly PdfFact[]; readonly together?: true }
  | { readonly kind: 'quote'; readonly text: string; readonly by?: string }
  /** `qr`: a PDF also draws the value as a QR code. */
  | { readonly kind: 'hash'; readonly label: string; readonly value: string; readonly qr?: true }
  | { readonly kind: 'note'; readonly text: string };

/**
 * `a-2a`: PDF/A-2a (ISO 19005-2), tagged, what an act is kept and published in. `ua-1`: PDF/UA-1 (ISO 14289-1), any other
 * paper. The compiler writes one or the other; an act is held to the rules of both (`pdf-press-child.ts`).
 */
export type PdfStandard = 'a-2a' | 'ua-1';

export interface PdfDocument {
  readonly standard: PdfStandard;
  readonly lang: Lang;
  readonly title: string;
  readonly subtitle?: string;
  /** Where it is not the document's language. */
  readonly subtitleLang?: Lang | undefined;
  /** Gives the letterhead, the title and `meta` a page of their own, and colours the headings. */
  readonly cover?: boolean;
  /** The issuer's colour, `#rrggbb`, for the cover, the headings and the charts. Totem's without it. */
  readonly colour?: string | undefined;
  /** A few words such as "Draft", on the cover and at the top of the other pages. */
  readonly status?: string | undefined;
  /** Centres the title and the subtitle, as on an official act. */
  readonly centered?: boolean;
  /** An SVG that Totem wrote, beside the title. */
  readonly logo?: string;
  /** Scales the content down where it would need a second page. */
  readonly onePage?: boolean;
  readonly meta: readonly PdfFact[];
  /** An SVG that Totem wrote, as wide as the text, after `meta`. */
  readonly picture?: { readonly svg: string; readonly alt: string };
  /** The title of a table of contents, with the page of each heading of level 1; none without it. */
  readonly contents?: string;
  readonly blocks: readonly PdfBlock[];
  /** Makes a booklet of a document with a `cover`, which then also holds `contents` and `blocks`. Each sheet gets one page. */
  readonly sheets?: readonly PdfSheet[];
  /** Smaller type and margins. A sheet that is much too long goes on to the next page instead of being scaled down. */
  readonly longSheets?: boolean;
  /** At the foot of every page; cut at 300 signs, which fill its two or three lines. */
  readonly footer: string;
  /** The date of the document; nothing else in it depends on when it is drawn. */
  readonly at: Date;
}

/** A one-page document inside a booklet. Its title is a heading of level 1, and its footer ends its text. */
export type PdfSheet = Pick<
  PdfDocument,
  'title' | 'subtitle' | 'subtitleLang' | 'logo' | 'meta' | 'picture' | 'blocks' | 'footer'
>;

/** Who issues a document. A text may be blank, or hold several lines. */
export interface Letterhead {
  /** A PNG. */
  readonly logo: Buffer | null;
  readonly above: string;
  readonly name: string;
  readonly address: string;
  readonly contact: string;
  readonly footer: string;
}

/** The printed size of a logo, in points. */
export function logoSize(png: Buffer): { readonly width: number; readonly height: number } {
  const [width, height] = [png.readUInt32BE(16), png.readUInt32BE(20)];
  const scale = Math.min(110 / width, 56 / height);
  return { width: width * scale, height: height * scale };
}

/** Key figures as labels and values, for a format that does not draw them. */
export function asFacts({ items }: Extract<PdfBlock, { kind: 'figures' }>): PdfFact[] {
  return items.map(({ label, value, note }) => ({ label, value: note ? `${value} (${note})` : value }));
}

/** Wider for longer texts, but less than in proportion, so that a short column keeps room for its title. */
export function columnWeight(title: string, cells: readonly string[]): number {
  const longest = cells.reduce((most, cell) => Math.max(most, cell.length), title.length);
  return Math.sqrt(Math.min(120, Math.max(6, longest)));
}
