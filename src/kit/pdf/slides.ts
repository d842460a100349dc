// Landscape pages to project. A deck is plain data, so that it can be stored, and drawn as pages, a PDF or a PPTX.
import type { ImageFile } from '../files/stored-image.ts';
import type { PdfBar } from './pdf-document.ts';

export interface SlideFigure {
  readonly value: string;
  readonly label: string;
}

/** An organisation, drawn with its logo or its initials. */
export interface SlideName {
  readonly name: string;
  readonly initials: string;
  /** Chooses the colour behind the initials. */
  readonly tone?: number;
  /** Of its profile in a directory. */
  readonly slug?: string;
  /** A stored PNG. */
  readonly logo: { readonly sha256: string } | null;
}

export interface SlideProfile extends SlideName {
  readonly detail: string;
  readonly text: string;
  readonly figures?: readonly SlideFigure[];
}

export interface SlideBar extends PdfBar {
  readonly isHighlighted?: boolean;
}

/** A label with its count, beside some of those counted or a few words. */
export interface SlideBand {
  readonly label: string;
  readonly colour?: string;
  readonly names: readonly SlideName[];
  readonly note: string;
}

type SlideContent =
  /** The picture is a stored JPEG. */
  | {
      readonly kind: 'cover';
      readonly lines: readonly string[];
      readonly picture: (ImageFile & { readonly alt: string }) | null;
    }
  | { readonly kind: 'points'; readonly items: readonly string[] }
  /** What the audience is asked to decide, with the cost of each item. `lead` and `total` may be blank. */
  | {
      readonly kind: 'request';
      readonly lead: string;
      readonly items: readonly string[];
      readonly costs?: readonly string[];
      readonly total: string;
    }
  | { readonly kind: 'figures'; readonly items: readonly (SlideFigure & { readonly note: string })[] }
  /** `unit` is that of the bars' values, such as « € ». */
  | {
      readonly kind: 'chart';
      readonly isUpright: boolean;
      readonly items: readonly SlideBar[];
      readonly unit?: string;
    }
  | ({ readonly kind: 'dots'; readonly lit: number; readonly all: number } & SlideFigure)
  | { readonly kind: 'bands'; readonly items: readonly SlideBand[] }
  | { readonly kind: 'profiles'; readonly items: readonly SlideProfile[] }
  /** Some of those counted. The count is drawn where they are few. */
  | ({ readonly kind: 'wall'; readonly items: readonly SlideName[] } & SlideFigure)
  /** Only in decks that were sent before release 0.11. The map is an SVG that Totem wrote. */
  | {
      readonly kind: 'bars';
      readonly bars: readonly PdfBar[];
      readonly map: { readonly svg: string; readonly alt: string } | null;
    }
  /** Likewise. */
  | ({ readonly kind: 'names'; readonly items: readonly string[] } & SlideFigure);

export type Slide = SlideContent & {
  readonly title: string;
  /** What must be read with the picture. */
  readonly remark?: string;
  /** Of its figures. It is not drawn on the slide: a PDF gives it on its last pages. */
  readonly definition?: string;
  /** Small print at the foot. It may be blank. */
  readonly source: string;
};

export type SlideOf<Kind extends Slide['kind']> = Extract<Slide, { kind: Kind }>;

export interface SlideDeck {
  readonly title: string;
  readonly footer: string;
  readonly colour: string | null;
  readonly slides: readonly Slide[];
}

const joined = (...parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(' · ');
const counted = ({ value, label }: SlideFigure): string => `${value} ${label}`;

/** What a slide's picture says, as lines of text. */
export function slideLines(slide: Slide): readonly string[] {
  switch (slide.kind) {
    case 'cover':
      return [...slide.lines, slide.picture?.alt ?? ''];
    case 'points':
      return slide.items;
    case 'request':
      return [slide.lead, ...slide.items.map((item, at) => joined(item, slide.costs?.[at])), slide.total];
    case 'figures':
      return slide.items.map((one) => joined(counted(one), one.note));
    case 'chart':
      return slide.items.map((one) => joined(one.label, one.text));
    case 'bars':
      return [slide.map?.alt ?? '', ...slide.bars.map((one) => joined(one.label, one.text))];
    case 'dots':
      return [counted(slide)];
    case 'bands':
      return slide.items.map((one) => joined(one.label, one.note, ...one.names.map(({ name }) => name)));
    case 'profiles':
      return slide.items.map((one) =>
        joined(one.name, one.detail, one.text, ...(one.figures ?? []).map(counted)),
      );
    case 'wall':
      return slide.items.map((one) => one.name);
    case 'names':
      return [counted(slide), ...slide.items];
  }
}
