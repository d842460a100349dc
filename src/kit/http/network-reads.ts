import type { Lang, Said } from '../base/i18n.ts';
import type { Ctx } from '../context/ctx.ts';
import type { PdfBlock } from '../pdf/pdf-document.ts';

/** By award's id. An award may be under no label. `basis` is `office` where the office chose. */
export type AwardLabels = ReadonlyMap<
  string,
  { readonly labelSlug: string | null; readonly labelTitle: Said | null; readonly basis: string }
>;

/** What the modules below the network read of it. `app/` passes it in. */
export interface NetworkReads {
  awardLabels(ctx: Ctx): Promise<AwardLabels>;
  /** The ids of the territories that are in the network today, and have their own site. */
  siteIds(ctx: Ctx): Promise<string[]>;
  /** The network's totals, for a press kit. Null where this site's own territory is all that there is to present. */
  pressFigures(ctx: Ctx, lang: Lang): Promise<PdfBlock[] | null>;
}
