import { closingGrantDrafts } from '#funding/public.ts';
import { remindOfDrafts } from '#intake/drafts/reminders.actions.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { closingPlaceDrafts } from '#outreach/public.ts';

/** Reminds the holders of a draft, for a grant or a place, that its call closes soon. */
export async function remindDraftHolders(ctx: Ctx, publicUrl: string): Promise<void> {
  const drafts = [...(await closingGrantDrafts(ctx)), ...(await closingPlaceDrafts(ctx))];
  await remindOfDrafts(ctx, publicUrl, drafts);
}
