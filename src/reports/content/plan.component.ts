import type { Block } from '#kit/blocks/block.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { reviewBlocks, reviewOrigin } from '#label/parts.tsx';
import { type PlanReview, territoryReview } from '#label/public.ts';
import { both, type Draft, type Measure, noText } from '../core/rules.ts';

/** An entry prints these texts itself. */
function drawnPart({ caption, caveat, note, ...block }: Block): Block {
  return block;
}

function planMeasures(review: PlanReview): Measure[] {
  const english = reviewBlocks(review, 'en');
  return [...reviewBlocks(review, 'fr')].map(([name, fr]): Measure => {
    const blocks = { fr, en: english.get(name) ?? fr };
    const definition = both((lang) => blocks[lang].note);
    return {
      key: `plan-${name}`,
      section: 'plan',
      label: both((lang) => blocks[lang].title),
      display: { kind: 'block', block: { fr: drawnPart(fr), en: drawnPart(blocks.en) } },
      basis: both((lang) => [blocks[lang].caption, blocks[lang].caveat].filter(Boolean).join(' ')),
      note: { ...reviewOrigin, definition, coverage: noText, day: review.accounts.day },
    };
  });
}

/** The yearly review of the labelled plan, and the funding lines that no other section may list: those that it gives, or withholds. */
export async function readPlanChapter(
  ctx: Ctx,
  territoryId: string,
  { year, settings }: Draft,
): Promise<{ measures: Measure[]; commitmentIds: string[]; candidatureId?: string }> {
  const isShown = !settings.hiddenSections.includes('plan');
  const review = isShown && (await territoryReview(ctx, territoryId, year, settings.externalCommitments));
  if (!review) return { measures: [], commitmentIds: [] };
  const lines = review.accounts.funders.map(({ line }) => line);
  const commitmentIds = lines.flatMap(({ id, kind, funder }) => (kind === 'cash' || !funder ? id : []));
  return { measures: planMeasures(review), commitmentIds, candidatureId: review.candidatureId };
}
