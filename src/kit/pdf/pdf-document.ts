import type { Lang } from '../base/i18n.ts';

export interface PdfFact {
  readonly label: string;
  readonly value: string;
}

export type PdfBlock =
  | { readonly kind: 'heading'; readonly level: 1 | 2 | 3; readonly text: string }
  | { readonly kind: 'paragraph'; readonly text: string }
  /** A text that somebody wrote in Totem's Markdown. Its headings come below the document's first level. */
  | { readonly kind: 'markdown'; readonly text: string }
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
    }
  | { readonly kind: 'facts'; readonly rows: readonly PdfFact[] }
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
  /** At the foot of every page; cut at 300 signs, which fill its two or three lines. */
  readonly footer: string;
  /** The date of the document; nothing else in it depends on when it is drawn. */
  readonly at: Date;
}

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

/** `legacy` is the layout of documents issued before letterheads existed, which must keep their bytes. */
export type PageHead = Letterhead | 'legacy';

/** The printed size of a logo, in points. */
export function logoSize(png: Buffer): { readonly width: number; readonly height: number } {
  const [width, height] = [png.readUInt32BE(16), png.readUInt32BE(20)];
  const scale = Math.min(110 / width, 56 / height);
  return { width: width * scale, height: height * scale };
}
