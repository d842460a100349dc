// The talk: Totem's proposals, as the team arranged them.
import { sha256 } from '#kit/base/ids.ts';
import { canonicalJson } from '#kit/formats/canonical-json.ts';
import type { Slide, SlideDeck } from '#kit/pdf/slides.ts';
import { isOwn, type Plan, type PlannedSlide, withProposals } from './plan.rules.ts';
import type { Proposal } from './proposals.rules.ts';

export interface TalkPart extends Proposal {
  readonly title: string;
  readonly planned: PlannedSlide;
}

export interface Talk {
  readonly parts: readonly TalkPart[];
  readonly removed: readonly TalkPart[];
  /** The keys of all that Totem proposes today. */
  readonly proposed: readonly string[];
  /** What the team projects and downloads. */
  readonly wholeDeck: SlideDeck;
  /** It holds no note and quotes no answer, so it can be sent to a council, which publishes it. */
  readonly deck: SlideDeck;
}

function ownSlide({ title = '', figures = [], text = '', source = '' }: PlannedSlide): Slide {
  return figures.length > 0
    ? { kind: 'figures', title, items: figures.map((one) => ({ ...one, note: '' })), remark: text, source }
    : { kind: 'points', title, items: text.split(/\s*\n\s*/), source };
}

/** In the plan's order, with the team's titles, times and notes. */
export function partsOf(stored: Plan, proposals: readonly Proposal[]): TalkPart[] {
  return withProposals(
    stored,
    proposals.map(({ key }) => key),
  ).flatMap((planned) => {
    const proposal: Proposal | undefined = isOwn(planned.key)
      ? { key: planned.key, slides: [ownSlide(planned)], minutes: 2, notes: [] }
      : proposals.find(({ key }) => key === planned.key);
    if (!proposal) return [];
    const slides = proposal.slides.map((slide) => ({
      ...(proposal.isExcerpt && planned.text ? ownSlide(planned) : slide),
      title: (!proposal.isFinding && planned.title) || slide.title,
    }));
    const notes = [planned.notes ?? '', ...proposal.notes].filter(Boolean);
    return {
      ...proposal,
      slides,
      title: slides[0]?.title ?? '',
      minutes: planned.minutes ?? proposal.minutes,
      notes,
      planned,
    };
  });
}

/** The speaker's text for each slide of the deck. */
export function slideNotes({ parts }: Talk): string[] {
  return parts.flatMap(({ slides, notes }) =>
    slides.map(({ definition }, at) => [...(at === 0 ? notes : []), definition].filter(Boolean).join('\n\n')),
  );
}

/** Totem's sources name the day on which they were read, which is no change. */
export function deckHash({ slides }: SlideDeck): string {
  const undated = slides.map((slide) => ({
    ...slide,
    source: slide.source.replace(/, \d\S*\s\S+\s\d{4}\.$/, ''),
  }));
  return sha256(canonicalJson(JSON.parse(JSON.stringify(undated))));
}
