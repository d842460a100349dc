// A document made to be handed out, such as an annual report: a full cover, large figures, logos and a map.

import type { Lang } from '../base/i18n.ts';
import type { MarkdownReading } from '../formats/markdown-tree.ts';
import type { PdfBar, PdfBlock, PdfDocument, PdfFact } from './pdf-document.ts';
import type { DrawnSlide } from './slide-layout.ts';

/** A label with the number of its note, which a `notes` block must hold. */
export interface Noted {
  readonly label: string;
  readonly number: number;
}

/** `details` are small lines, such as what a figure rests on. */
interface Caption extends Noted {
  readonly details: readonly string[];
}

export interface KeyFigure extends Caption {
  readonly value: string;
}

/** A subject with its main figure, then its other figures. `text` and a group's `note` may be blank. */
export interface Panel {
  readonly title: string;
  readonly text: string;
  readonly lead: KeyFigure | null;
  readonly groups: readonly { readonly note: string; readonly items: readonly KeyFigure[] }[];
}

interface Step {
  readonly title: string;
  readonly entries: readonly { readonly name: string; readonly details: readonly string[] }[];
}

export interface Chart extends Caption {
  readonly bars: readonly PdfBar[];
}

export interface Profile {
  readonly name: string;
  /** A PNG. Without one, `initials` stand in its place. */
  readonly logo: Buffer | null;
  readonly initials: string;
  /** A word or two, such as "New". Like `detail` and `text`, it may be blank. */
  readonly badge: string;
  readonly detail: string;
  readonly text: string;
  /** Of `text`. */
  readonly lang: Lang;
  /** Follow the text. With them, a PDF draws a larger card. */
  readonly lines?: readonly string[];
}

/** A company in a booklet, which is never split between two pages unless it is longer than one. */
export interface CompanySheet {
  readonly kind: 'company';
  readonly profile: Profile;
  /** In large type, beside its name. */
  readonly figures: readonly PdfFact[];
  readonly facts: readonly PdfFact[];
  /** By year, from the earliest. */
  readonly charts: readonly { readonly title: string; readonly bars: readonly PdfBar[] }[];
  readonly sources: string;
}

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

/** The last block. In a PDF it fills the rest of the last page. */
export interface ContactBlock {
  readonly kind: 'contact';
  readonly title: string;
  readonly name: string;
  readonly address: readonly string[];
  readonly lines: readonly ContactLine[];
}

export interface DatedLine {
  readonly when: string;
  readonly title: string;
  readonly details: readonly string[];
}

/** Notes, then what they have in common. */
export interface NoteGroup {
  readonly notes: readonly (Noted & { readonly text: string })[];
  readonly shared: string;
}

export interface MapBlock {
  readonly kind: 'map';
  /** An SVG that Totem wrote. */
  readonly svg: string;
  readonly alt: string;
  readonly credit: string;
  /** Listed beside the map. */
  readonly places: readonly PdfBar[];
}

export type BrochureBlock =
  /** `large` ones open the document, on a page that they share with its contents. */
  | { readonly kind: 'keyFigures'; readonly large: boolean; readonly items: readonly KeyFigure[] }
  /** Side by side: four at most. */
  | { readonly kind: 'panels'; readonly items: readonly Panel[] }
  /** Boxes in a row, with an arrow from each to the next. */
  | { readonly kind: 'steps'; readonly items: readonly Step[] }
  /** Short ones go two to a row. */
  | { readonly kind: 'charts'; readonly charts: readonly Chart[] }
  /** Names the block that follows. */
  | ({ readonly kind: 'caption' } & Caption)
  | { readonly kind: 'profiles'; readonly items: readonly Profile[] }
  | { readonly kind: 'timeline'; readonly items: readonly DatedLine[] }
  | MapBlock
  /** It follows a heading of level 1. */
  | { readonly kind: 'stories'; readonly items: readonly Story[] }
  | ContactBlock
  /** In a PDF, the title and the blocks before it make the first page, in place of a cover. */
  | { readonly kind: 'endOfBrief' }
  /** The opening text, in larger type, and who signs it. */
  | {
      readonly kind: 'foreword';
      readonly text: string;
      readonly lang: Lang;
      readonly by: string;
      readonly reading?: MarkdownReading;
    }
  /** An annex in small type. */
  | {
      readonly kind: 'notes';
      readonly title: string;
      readonly lead: string;
      readonly groups: readonly NoteGroup[];
    };

type SharedBlock = Extract<PdfBlock, { kind: 'heading' | 'markdown' | 'paragraph' | 'table' }>;

/** A year at the end of the title is printed large on the cover. */
export interface Brochure extends Omit<PdfDocument, 'blocks'> {
  readonly layout: 'brochure';
  /** A few pages: the issuer and the title head the first one, in place of a cover. */
  readonly isShort?: boolean;
  /** Takes the place of the cover's pattern. A PDF crops it to 3:2. */
  readonly coverPicture?: Picture | null;
  /** An address, as a QR code beside `meta` on the cover of a PDF. */
  readonly coverLink?: string;
  /** Landscape pages, which a PDF draws in place of the cover and the blocks. */
  readonly slides?: readonly DrawnSlide[];
  readonly blocks: readonly (SharedBlock | BrochureBlock)[];
}

export function isBrochure(document: object): document is Brochure {
  return 'layout' in document && document.layout === 'brochure';
}

/** What a word processor's file has besides the usual blocks. */
export type ImageBlock =
  | { readonly kind: 'profiles'; readonly items: readonly Profile[] }
  | { readonly kind: 'picture'; readonly picture: Picture }
  | (MapBlock & { readonly png: Buffer });

function notedText({ label, number }: Noted): string {
  return `${label}\u00a0[${number}]`;
}

function captionText(caption: Caption): string {
  return [notedText(caption), ...caption.details].join(' · ');
}

function storyBlocks({ title, titleLang, paragraphs, lang, picture }: Story): (PdfBlock | ImageBlock)[] {
  return [
    { kind: 'heading', level: 2, text: title, lang: titleLang },
    ...(picture ? [{ kind: 'picture', picture } as const] : []),
    { kind: 'paragraph', text: paragraphs.join('\n\n'), lang },
  ];
}

function panelBlocks({ title, text, lead, groups }: Panel): PdfBlock[] {
  const line = (item: KeyFigure): string => `${item.value} ${captionText(item)}`;
  const lines = [
    text,
    lead && line(lead),
    ...groups.flatMap(({ note, items }) => [note, ...items.map(line)]),
  ];
  return [
    { kind: 'heading', level: 1, text: title },
    { kind: 'paragraph', text: lines.filter(Boolean).join('\n') },
  ];
}

function stepFact({ title, entries }: Step): PdfFact {
  return {
    label: title,
    value: entries.map(({ name, details }) => [name, ...details].join(' · ')).join('\n'),
  };
}

/** A block as the usual ones, for a format that has no layout of its own for it. */
export function plainBlocks(
  block: SharedBlock | Exclude<BrochureBlock, { kind: ImageBlock['kind'] }>,
): (PdfBlock | ImageBlock)[] {
  const muted = (text: string): PdfBlock => ({ kind: 'paragraph', muted: true, text });
  switch (block.kind) {
    case 'keyFigures': {
      const items = block.items.map((one) => ({
        value: one.value,
        label: notedText(one),
        note: one.details.join('\n'),
      }));
      return [{ kind: 'figures', items }];
    }
    case 'endOfBrief':
      return [];
    case 'panels':
      return block.items.flatMap(panelBlocks);
    case 'steps':
      return [{ kind: 'facts', rows: block.items.map(stepFact) }];
    case 'charts':
      return block.charts.map((one) => ({ kind: 'chart', caption: captionText(one), bars: one.bars }));
    case 'caption':
      return [muted(captionText(block))];
    case 'timeline': {
      const rows = block.items.map((one) => ({
        label: one.when,
        value: [one.title, ...one.details].join('\n'),
      }));
      return [{ kind: 'facts', rows }];
    }
    case 'foreword':
      return [
        { kind: 'markdown', text: block.text, lang: block.lang, reading: block.reading },
        ...(block.by ? [{ kind: 'quote', text: block.by } as const] : []),
      ];
    case 'stories':
      return block.items.flatMap(storyBlocks);
    case 'contact':
      return [
        { kind: 'heading', level: 1, text: block.title },
        { kind: 'paragraph', text: [block.name, ...block.address].join('\n') },
        { kind: 'paragraph', text: block.lines.map((one) => one.text).join('\n') },
      ];
    case 'notes':
      return [
        { kind: 'heading', level: 1, text: block.title },
        muted(block.lead),
        ...block.groups.map(({ notes, shared }) =>
          muted([...notes.map((one) => `[${one.number}] ${one.label}. ${one.text}`), shared].join('\n')),
        ),
      ];
    default:
      return [block];
  }
}
