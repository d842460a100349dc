// The talk: Totem's proposals, as the team arranged them.
import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Block } from '#kit/blocks/block.ts';
import { canonicalJson } from '#kit/formats/canonical-json.ts';
import type { SlideDeck, SlideOf } from '#kit/pdf/slides.ts';
import { coverKey, isOwn, type PlannedSlide, type SlideWords, talkMinutes, wordsIn } from './plan.rules.ts';

export type TalkSlide = SlideOf<'cover' | 'points' | 'block'>;

export interface Proposal {
  readonly key: string;
  readonly slide: TalkSlide;
  /** Zero for a slide that is kept for questions. */
  readonly minutes: number;
  /** What to say. */
  readonly notes: string;
  /** How its values are counted, for the slide on the method. */
  readonly method?: string;
  /** Its title is a finding's sentence, whose figures follow the data. */
  readonly isFinding?: boolean;
  /** Its time counts as spent on the project and the decision. */
  readonly isOnProject?: boolean;
  /** It is in the talk only if the team adds it. */
  readonly isOptional?: boolean;
  /** It is kept for questions if the proposed talk would be too long with it. */
  readonly givesWay?: boolean;
}

export function fitted(proposals: readonly Proposal[]): Proposal[] {
  const isLong = proposals.reduce((sum, one) => sum + (one.isOptional ? 0 : one.minutes), 0) > talkMinutes;
  return proposals.map((one) => (isLong && one.givesWay && !one.isOptional ? { ...one, minutes: 0 } : one));
}

export interface TalkPart extends Proposal {
  readonly planned: PlannedSlide;
  /** What it showed has no data today. */
  readonly isGone: boolean;
  /** Its values have changed since the team wrote its title or its notes. */
  readonly isStale: boolean;
}

/** The block's note is left to the slide on the method. */
export function blockSlide({ note: _, ...block }: Block, title = block.title): SlideOf<'block'> {
  return { kind: 'block', title, block, source: '' };
}

export function sentences(...parts: readonly (string | false | null | undefined)[]): string {
  return parts
    .flatMap((part) => part || [])
    .map((part) => (/[.!?…]$/.test(part) ? part : `${part}.`))
    .join(' ');
}

/** Cells are separated by tabs, as a spreadsheet pastes them, or else by semicolons. */
export function pastedRows(text: string): string[][] {
  const separator = text.includes('\t') ? '\t' : ';';
  const [head = [], ...rows] = text
    .split(/\r?\n/)
    .filter((line) => line.trim() !== '')
    .map((line) => line.split(separator).map((cell) => cell.trim()));
  return [head, ...rows];
}

function ownBlock({ shows, figures = [], table = '', picture, alt = '' }: SlideWords): Block | null {
  if (shows === 'own-picture' && picture)
    return { kind: 'picture', title: '', image: picture, alt, items: [] };
  if (shows === 'own-table') {
    const [head = [], ...rows] = pastedRows(table);
    return { kind: 'table', title: '', head, rows: rows.map((cells) => ({ cells })) };
  }
  const items = figures.map(({ label, value: text }) => ({
    label,
    value: { precision: 'stored', amount: null, unit: null, text } as const,
  }));
  return items.length > 0 ? { kind: 'figures', title: '', items } : null;
}

/** A block that it takes from a proposal keeps its caveat and its source. */
function ownSlide(words: SlideWords, shown: TalkSlide | undefined): TalkSlide {
  const { title = '', text = '', source = '' } = words;
  const block = ownBlock(words);
  const slide = shown ?? (block && blockSlide(block));
  if (!slide) return { kind: 'points', title, items: text.split(/\s*\n\s*/).filter(Boolean), source };
  const both = (one = '', other = ''): string => [one, other].filter(Boolean).join(' ');
  return { ...slide, title, remark: both(text, slide.remark), source: both(source, slide.source) };
}

/** The key of the proposal from which a slide takes its values, if any. */
export function sourceKey({ key, shows }: Pick<PlannedSlide, 'key' | 'shows'>): string | null {
  if (!isOwn(key)) return key;
  return shows === undefined || isOwn(shows) ? null : shows;
}

function hashOf(value: unknown): string {
  return sha256(canonicalJson(JSON.parse(JSON.stringify(value))));
}

/** A hash of the values under a title. A translation also rests on the French texts. */
export function basisOf(planned: PlannedSlide, proposal: Proposal | undefined, lang: Lang): string {
  const { title, figures, table, text } = planned;
  const french = lang === 'en' && isOwn(planned.key) && { title, figures, table, text };
  const values = proposal && planned.key !== coverKey && { ...proposal.slide, source: '' };
  return hashOf([values, french]).slice(0, 16);
}

/** With the team's title, time and notes. */
export function partOf(planned: PlannedSlide, proposals: readonly Proposal[], lang: Lang): TalkPart {
  const { key } = planned;
  const words = wordsIn(planned, lang);
  const proposal = proposals.find((one) => one.key === sourceKey(planned));
  const isTeams = isOwn(key) || !proposal;
  const slide = isTeams
    ? ownSlide(words, proposal?.slide)
    : { ...proposal.slide, title: (!proposal.isFinding && words.title) || proposal.slide.title };
  const hasWritten = Boolean(words.title || words.notes) && words.basis !== undefined;
  return {
    ...proposal,
    key,
    slide,
    minutes: words.minutes ?? (isTeams ? 2 : proposal.minutes),
    notes: words.notes || (proposal?.notes ?? ''),
    planned,
    isGone: !proposal && sourceKey(planned) !== null,
    isStale: hasWritten && words.basis !== basisOf(planned, proposal, lang),
  };
}

/** The day on which the directory was read is no change. */
export function deckHash({ slides }: SlideDeck): string {
  return hashOf(slides.map((slide) => (slide.isCounted ? { ...slide, source: '' } : slide)));
}
