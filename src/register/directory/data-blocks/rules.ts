// A part of a territory's public data as plain values, which a document can keep.
import type { Lang } from '#kit/base/i18n.ts';
import type { Item } from '#kit/blocks/block.ts';
import { type Unit, type Value, valueText } from '#kit/blocks/value.ts';

/** An `Item` as it is stored, and as `dossier.json` gives it. */
export interface BlockItem {
  readonly label: string;
  /** The value as it is printed. */
  readonly text: string;
  /** The length of its bar. Null where it is unknown, or has no bar. */
  readonly value: number | null;
  /** Blocks stored up to 0.11 have neither. */
  readonly unit?: Unit | undefined;
  readonly precision?: Exclude<Value['precision'], 'stored'> | undefined;
  readonly note: string;
  readonly isHighlighted?: boolean | undefined;
  /** A champion's public funds and headcount. */
  readonly figures?: readonly { readonly value: string; readonly label: string }[] | undefined;
  /** What it counts, where a dossier can present the same count as a figure. */
  readonly counts?: 'companies' | 'jobs' | 'startups' | 'actors';
  /** The page of this site that lists what it counts. */
  readonly path?: string;
}

/** In one language. */
export interface BlockTexts {
  readonly title: string;
  /** What its values show, in a sentence. It heads the block, and `title` then comes under it. */
  readonly claim?: string | undefined;
  readonly items: readonly BlockItem[];
  /** What its values count, in one line. */
  readonly caption?: string | undefined;
  /** What changes their meaning. It stays beside them when the source is in a note. */
  readonly caveat?: string | undefined;
  /** What must be read with its values. It is printed before its source. */
  readonly remark?: string | undefined;
  readonly definition: string;
  readonly perimeter: string;
  readonly source: string;
}

export interface DirectoryBlock {
  readonly kind: 'figures' | 'chart' | 'map';
  /** When it was counted. */
  readonly day: string;
  readonly fr: BlockTexts;
  readonly en: BlockTexts;
  /** How its items are drawn. `columns` are dates, from the earliest; `dots` are a count, then its total. */
  readonly shape?: 'bars' | 'columns' | 'steps' | 'dots' | undefined;
  /** Of a map. Its discs are in `currentColor`. */
  readonly svg?: string;
  /** Of a map whose words differ in English. */
  readonly svgEn?: string;
  /** Of the landscape and the links, which are drawn as maps are: the picture takes the whole width, and says what the items say. */
  readonly isWide?: boolean | undefined;
  readonly credit?: string;
}

export interface BlockChoice {
  readonly id: string;
  readonly label: string;
  /** What is written in the text with it, where that is not its label. */
  readonly caption?: string;
}

/** Starts the id of a finding's block. Its key follows. */
export const findingPrefix = 'finding-';

export function storedItem({ label, value, note = '', isHighlighted }: Item, lang: Lang): BlockItem {
  const item = {
    label,
    text: valueText(value, lang),
    value: value.amount,
    note,
    ...(isHighlighted && { isHighlighted }),
  };
  return value.precision === 'stored' ? item : { ...item, unit: value.unit, precision: value.precision };
}
