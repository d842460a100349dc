// Landscape pages to project. A deck is plain data, so that it can be stored, and drawn as pages, a PDF or a PPTX.
import type { Lang } from '../base/i18n.ts';
import type { Block } from '../blocks/block.ts';
import type { ImageFile } from '../files/stored-image.ts';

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

export interface SlideBar {
  readonly label: string;
  readonly value: number | null;
  readonly text: string;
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
  /** The slide's title replaces the block's. `second` stands under it. */
  | { readonly kind: 'block'; readonly block: Block; readonly second?: Block }
  // The kinds below are only in decks that earlier releases sent. `former-slides.ts` reads them as blocks.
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
      readonly bars: readonly SlideBar[];
      readonly map: { readonly svg: string; readonly alt: string } | null;
    }
  /** Likewise. */
  | ({ readonly kind: 'names'; readonly items: readonly string[] } & SlideFigure);

export type Slide = SlideContent & {
  readonly title: string;
  /** In a panel under the picture. */
  readonly remark?: string;
  /** Kept for questions, after the end. It has a grey band and smaller type. */
  readonly isAnnex?: boolean;
  /** Of its figures. It is not drawn on the slide: a PDF gives it on its last pages. By default, the block's note. */
  readonly definition?: string;
  /** In a deck that was sent, the clerk's articles replace a `request`, and the names on the others can be withdrawn. */
  readonly role?: 'request' | 'supporters' | 'companies';
  /** Its source names the day on which the data was read. */
  readonly isCounted?: boolean;
  /** Small print at the foot. It may be blank. */
  readonly source: string;
};

export type SlideOf<Kind extends Slide['kind']> = Extract<Slide, { kind: Kind }>;

export interface SlideDeck {
  /** French by default. */
  readonly lang?: Lang;
  readonly title: string;
  readonly footer: string;
  readonly colour: string | null;
  readonly slides: readonly Slide[];
}

export function definitionOf(slide: Slide): string {
  const notes = slide.kind === 'block' ? [slide.block.note, slide.second?.note] : [];
  return slide.definition ?? notes.filter(Boolean).join(' ');
}
