import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { splitSlide } from '#kit/pdf/slide-layout.ts';
import type { Slide, SlideDeck } from '#kit/pdf/slides.ts';
import type { DossierFacts } from '../council-note/facts.queries.ts';
import type { NoteContent } from '../council-note/rules.ts';
import { deckWords } from './deck.messages.ts';
import { isOwn, type StoredTalk, type TalkKeys, withProposals } from './plan.rules.ts';
import { readProposals } from './proposals.component.ts';
import { readStoredTalk } from './queries.ts';
import { type Proposal, partOf, sourceKey, type TalkPart } from './talk.rules.ts';

export interface ShownPart extends TalkPart {
  /** Its slide, or several where one would be too full. */
  readonly slides: readonly Slide[];
}

export interface Talk {
  /** Those of the talk, then those for questions. */
  readonly parts: readonly ShownPart[];
  /** Also those whose data is gone, where the team wrote something. */
  readonly removed: readonly TalkPart[];
  /** What the team can add in one action. */
  readonly others: readonly TalkPart[];
  readonly proposals: readonly Proposal[];
  readonly keys: TalkKeys;
  /** It holds no notes. */
  readonly deck: SlideDeck;
}

type DeckHead = Omit<SlideDeck, 'slides'>;

function slidesOf({ slide: given, minutes }: TalkPart, head: DeckHead): Slide[] {
  const slide = minutes === 0 ? { ...given, isAnnex: true } : given;
  if (slide.kind === 'block') return splitSlide(slide, head);
  if (slide.kind === 'cover') return [slide];
  const { items, ...rest } = slide;
  const rows = items.map((text) => ({ cells: [text] }));
  const block = { kind: 'table', title: '', head: [], rows } as const;
  const pages = splitSlide({ ...rest, kind: 'block', block }, head);
  return pages.length > 1 ? pages : [slide];
}

function partsOf(stored: StoredTalk, proposals: readonly Proposal[], lang: Lang): TalkPart[] {
  const proposed = proposals.flatMap((one) => (one.isOptional ? [] : one.key));
  return withProposals(stored, proposed).map((one) => partOf(one, proposals, lang));
}

function isShown({ planned, isGone }: TalkPart): boolean {
  return !planned.isRemoved && !isGone;
}

function methodProposal(parts: readonly TalkPart[], lang: Lang): Proposal[] {
  const items = [...new Set(parts.filter(isShown).flatMap((part) => part.method ?? []))];
  const slide = { kind: 'points', title: deckWords.method[lang], items, source: '' } as const;
  return items.length > 0 ? [{ key: 'method', slide, minutes: 0, notes: deckWords.methodNotes[lang] }] : [];
}

function hasWords({ key, planned: { title, notes, en } }: TalkPart): boolean {
  return isOwn(key) || Boolean(title || notes || en?.title || en?.notes);
}

/** `note` is that of the council to which it is given, if any. `colour` is the territory's. */
export async function readTalk(
  ctx: Ctx,
  note: NoteContent | null,
  facts: DossierFacts,
  colour: string | null,
  lang: Lang = 'fr',
): Promise<Talk> {
  const { candidature } = facts;
  const stored = await readStoredTalk(ctx.db, candidature.id);
  const wanted = stored.flatMap((one) => sourceKey(one) ?? []);
  const read = await readProposals(ctx, note, facts, wanted, lang);
  const proposals = [...read, ...methodProposal(partsOf(stored, read, lang), lang)];
  const all = partsOf(stored, proposals, lang);
  const footer = candidature.standing === 'rehearsal' ? deckWords.fictitious[lang] : '';
  const head = { lang, title: candidature.title[lang], footer, colour };
  const shown = all.filter(isShown);
  const groups = [shown.filter((one) => one.minutes > 0), shown.filter((one) => one.minutes === 0)];
  const parts = groups.flat().map((part) => ({ ...part, slides: slidesOf(part, head) }));
  const others = proposals.filter(({ key }) => !all.some((one) => one.key === key));
  return {
    parts,
    removed: all.filter((one) => (one.isGone ? hasWords(one) : one.planned.isRemoved)),
    others: others.map(({ key }) => partOf({ key }, proposals, lang)),
    proposals,
    keys: {
      proposed: proposals.flatMap((one) => (one.isOptional ? [] : one.key)),
      offered: proposals.map(({ key }) => key),
      groups: groups.map((group) => group.map(({ key }) => key)),
    },
    deck: { ...head, slides: parts.flatMap((part) => part.slides) },
  };
}
