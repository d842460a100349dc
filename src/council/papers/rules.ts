import type { Said } from '#kit/base/i18n.ts';
import type { SlideDeck } from '#kit/pdf/slides.ts';
import type { DeliberationText } from '../model/resolution-text.rules.ts';

/** What somebody outside the council proposes for an item of its agenda. The texts are French Markdown. */
export interface ItemPapers {
  readonly title: Said;
  readonly note: string;
  readonly text: DeliberationText;
  /** Absent unless the sender included slides. */
  readonly deck?: SlideDeck | undefined;
}

export interface SentPapers extends ItemPapers {
  /** `label/candidature/<id>` */
  readonly subject: string;
  readonly sender: string;
  readonly at: Date;
}
