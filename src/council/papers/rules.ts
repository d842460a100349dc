import type { Said } from '#kit/base/i18n.ts';
import type { DeliberationText } from '../minutes/resolution-text.rules.ts';

/** What somebody outside the council proposes for an item of its agenda. The texts are French Markdown. */
export interface ItemPapers {
  readonly title: Said;
  readonly note: string;
  readonly text: DeliberationText;
}

export interface SentPapers extends ItemPapers {
  /** `label/candidature/<id>` */
  readonly subject: string;
  readonly sender: string;
  readonly at: Date;
}
