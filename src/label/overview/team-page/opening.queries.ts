import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { findDeposit, lastDeposit } from '../../candidature/candidatures/deposits.queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { draftImages } from '../../candidature/dossier/answers/rules.ts';
import type { SavedDraft } from '../../candidature/dossier/draft.queries.ts';
import { coverAmong, readAssets } from '../../candidature/dossier/embeds/queries.ts';
import { chosenFigures, frozenFigure } from '../../candidature/filing/queries.ts';
import { projectSummary } from '../../candidature/letters/model/queries.ts';
import { type CoverContent, type Frozen, frozenPart } from '../../model/deposit-content.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';

/** What the first pages of a dossier hold. */
export interface Opening {
  readonly content: CoverContent & Frozen & { readonly summary?: Said | null };
  /** Where the whole of it is read. */
  readonly path: string;
  readonly images: string;
}

/**
 * Of the draft while it can change, and then of the last filed version. A draft's blocks are not counted, and its letters and
 * commitments are not read.
 */
export async function readOpening(
  ctx: Ctx,
  candidature: Candidature,
  draft: SavedDraft,
): Promise<Opening | null> {
  const { id, slug, title, carrier, call, state } = candidature;
  if (!mayStillChange(state)) {
    const number = await lastDeposit(ctx, id);
    const deposit = number === null ? null : await findDeposit(ctx, id, number);
    const path = `/candidatures/${slug}/depots/${number}`;
    return deposit && { content: deposit.content, path, images: `${path}/images` };
  }
  const chosen = (await chosenFigures(ctx, id, draft)).chosen.map(frozenFigure);
  const { answers, figures, pieces, blanks, waivers } = draft;
  const written = { answers, figures, pieces, blanks, waivers, chosen, letters: [], commitments: [] };
  const content = {
    ...frozenPart({ ...written, candidature: slug, title, carrier, call }),
    title,
    carrier,
    cover: coverAmong(await readAssets(ctx, id)),
    summary: await projectSummary(ctx, candidature),
  };
  return { content, path: `/candidatures/${slug}/dossier/lecture`, images: draftImages(slug) };
}
