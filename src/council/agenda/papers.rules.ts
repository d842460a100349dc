import type { SlideDeck } from '#kit/pdf/slides.ts';
import { isBeforeVote } from '../model/rapporteur.rules.ts';
import type { SavedText } from '../model/resolution-text.rules.ts';
import { closedSessionNow, type SittingNow } from '../model/sitting.rules.ts';
import { sittingIsOver } from '../model/sitting-state.rules.ts';

/** A version of an item's text that the clerk made public before the vote. */
export interface SharedText extends SavedText {
  readonly withNotice: boolean;
}

/** A team's slides, with the note and the articles that they came with. */
export interface ItemSlides {
  readonly subject: string;
  readonly deck: SlideDeck;
  readonly note: string;
  readonly articles: string;
}

/** What an item has in public, besides its note and its attachments. */
export interface SharedPapers {
  /** The oldest first. */
  readonly texts: readonly SharedText[];
  readonly hasSlides: boolean;
}

export function itemPapersPath(slug: string, rank: number, name = 'textes'): string {
  return `/conseil/seances/${slug}/points/${rank}/${name}`;
}

/** A draft resolution or slides that may go with the notice. */
export interface Enclosure {
  readonly kind: 'text' | 'slides';
  readonly itemId: string;
  readonly rank: number;
  /** Why it is not ticked for the clerk. */
  readonly warning: 'wasPrivate' | 'wasWithheld' | 'noteEdited' | null;
}

/** From the notice until the item's vote opens, but not during a closed session. */
export function mayShareText(sitting: SittingNow, itemId: string): boolean {
  const item = sitting.items.find(({ id }) => id === itemId);
  return (
    item !== undefined && isBeforeVote(item) && !sittingIsOver(sitting.state) && !closedSessionNow(sitting)
  );
}
