// What a page, a document or a slide shows, described once. A block is plain data in one language, and can be stored.
import type { Lang } from '../base/i18n.ts';
import type { PartialDate } from '../dates/partial-date.ts';
import type { ImageFile } from '../files/stored-image.ts';
import type { Value } from './value.ts';

/** A figure, a bar, a column, a step or a part of a whole. */
export interface Item {
  readonly label: string;
  readonly value: Value;
  /** Where a figure starts from: « 4 → 12 ». */
  readonly from?: Value;
  /** A few words after the label. */
  readonly note?: string;
  readonly isHighlighted?: boolean;
  /** A part that is still to find. It is drawn as an outline. */
  readonly isMissing?: boolean;
  /** Where the dark and the medium part of its bar end on a page, between 0 and 1. The rest is light. */
  readonly shades?: readonly number[];
  /** The page of this site that lists what it counts. */
  readonly path?: string;
}

/** Null is a cell where nothing applies. An amount is printed in full, so that a column adds up. */
export type Cell = string | Value | null;

export interface Row {
  /** The first one heads the row. */
  readonly cells: readonly Cell[];
  readonly isTotal?: boolean;
}

/** An organisation, a person or an action. */
export interface Profile {
  readonly name: string;
  /** Drawn where there is no image. Without either, the profile is a plain card. */
  readonly initials?: string;
  /** A stored logo or portrait. */
  readonly image?: { readonly sha256: string; readonly format: 'png' | 'jpeg' };
  /** The rank of its colour. */
  readonly tone?: number;
  readonly detail?: string;
  /** `detail` is a person's name, which a stored copy shows only while they agree. */
  readonly isPerson?: boolean;
  /** A word beside the name, such as « Nouveau ». */
  readonly badge?: string;
  readonly text?: string;
  /** The language of `text`, where it may not be the block's. */
  readonly textLang?: Lang;
  readonly facts?: readonly { readonly label: string; readonly value: string | Value }[];
  readonly path?: string;
}

/** A line of a timeline. Without both dates, it has no bar. */
export interface Period {
  readonly label: string;
  readonly start: PartialDate | null;
  readonly end: PartialDate | null;
  readonly value?: Value;
  /** The rank of its colour. */
  readonly tone?: number;
}

/** The axis of the whole block, in each part of one that was split. */
export interface Scale {
  readonly min: number;
  readonly max: number;
  readonly hasHighlight?: boolean;
}

export type BlockContent =
  | { readonly kind: 'figures'; readonly items: readonly Item[] }
  /** `columns` are dates, from the earliest. `dots` are a count, then its total. `parts` share one bar. */
  | {
      readonly kind: 'chart';
      readonly shape: 'bars' | 'columns' | 'steps' | 'dots' | 'parts';
      readonly items: readonly Item[];
      readonly scale?: Scale;
    }
  | { readonly kind: 'table'; readonly head: readonly string[]; readonly rows: readonly Row[] }
  | {
      readonly kind: 'profiles';
      readonly items: readonly Profile[];
      readonly isRanked?: boolean;
      readonly firstRank?: number;
    }
  | { readonly kind: 'timeline'; readonly items: readonly Period[]; readonly scale?: Scale }
  /** A stored JPEG, or an SVG that Totem wrote. `items` stand beside it. */
  | {
      readonly kind: 'picture';
      readonly image: ImageFile | { readonly svg: string };
      readonly alt: string;
      readonly credit?: string;
      /** What the picture already says, for a reader who does not see it. */
      readonly values?: readonly Item[];
      readonly items: readonly Item[];
    };

export type Block = BlockContent & {
  readonly title: string;
  /** What its values count, in one line. */
  readonly caption?: string;
  /** What changes their meaning. It is always shown with them. */
  readonly caveat?: string;
  /** Their definition, perimeter, source and date, out of the reader's way. */
  readonly note?: string;
};

export type BlockOf<Kind extends Block['kind']> = Extract<Block, { kind: Kind }>;
