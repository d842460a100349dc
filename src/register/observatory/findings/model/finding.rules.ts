// A finding as plain values: a sentence that states something about a territory, a picture that shows it, and a note.
import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Item } from '#kit/blocks/block.ts';

export type FindingKind =
  'rank' | 'speciality' | 'growth' | 'champions' | 'chain' | 'cooperation' | 'laureates' | 'weakness';

/** An `Item` in both languages. */
export type PictureItem = Omit<Item, 'label' | 'note'> & { readonly label: Said; readonly note?: Said };

/** Items are drawn in their order: `columns` go from the earliest date to the latest. `dots` shows "16 of 67". */
export type FindingPicture =
  | { readonly kind: 'bars' | 'columns' | 'steps'; readonly items: readonly PictureItem[] }
  | { readonly kind: 'dots'; readonly count: number; readonly total: number };

export interface FindingNote {
  readonly definition: Said;
  readonly perimeter: Said;
  readonly source: Said;
  /** The date of the data: a day, a month or a year. */
  readonly day: string;
}

export interface Finding {
  /** The same for as long as it is about the same thing. Lower-case letters, digits and hyphens, 60 at most. */
  readonly key: string;
  readonly kind: FindingKind;
  /** Without a final full stop. Each `{name}` stands for one of `values`. */
  readonly sentence: Said;
  /** Totem's sentence, with its values, where `sentence` is the team's title. Blank in a language without a title. */
  readonly statement?: Said;
  /** Its figures and names as they are printed. A title can insert any of them, and stores its name. */
  readonly values: Readonly<Record<string, Said>>;
  /**
   * What other words could say without quoting a value: the rank and who is ahead, a rise or a fall, a share to the nearest tenth.
   * The team's title is withdrawn when this text changes.
   */
  readonly claim: string;
  /** What the picture shows, in one line. */
  readonly caption: Said;
  readonly picture: FindingPicture;
  /** What changes the meaning of the figure, such as one company making most of a sum. It is always shown with it. */
  readonly caveat: Said | null;
  readonly note: FindingNote;
  /** For a share of the champions: how many it counts, and whether its caveat says that a source stated some totals. */
  readonly champions?: { readonly count: number; readonly hasStatedTotal: boolean };
  /** The number of the territory's companies, where it prints that of a list. The directory may count others. */
  readonly listedCompanies?: number;
  /** False if only the team may see it, as when its list is private. */
  readonly isPublishable: boolean;
  /** If it cannot be published all the same, it counts a hidden amount. */
  readonly hasPublicList?: boolean;
  /** From 0 to 100; the strongest is proposed first. */
  readonly strength: number;
}

/** What a card draws. */
export type ShownFinding = Pick<
  Finding,
  'sentence' | 'statement' | 'values' | 'caption' | 'picture' | 'caveat' | 'note'
>;

export function sentenceOf({ sentence, values }: Pick<Finding, 'sentence' | 'values'>, lang: Lang): string {
  return sentence[lang].replace(/\{(\w+)\}/g, (whole, name: string) => values[name]?.[lang] ?? whole);
}

/** A dossier and its talk also get the weaknesses that the team has not published. */
export type Audience = 'public' | 'dossier';

export function isWeakness({ kind }: Pick<Finding, 'kind'>): boolean {
  return kind === 'weakness';
}

export function inBoth(text: (lang: Lang) => string): Said {
  return { fr: text('fr'), en: text('en') };
}

export function strongestFirst(findings: readonly Finding[]): Finding[] {
  return findings.toSorted((a, b) => b.strength - a.strength || a.key.localeCompare(b.key));
}
