// A scheduled mailing is read again as its author would open it, so that its audience and its links are those of the moment.

import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Mandate, Viewer } from '#kit/context/viewer.ts';
import { admits } from '#kit/http/route.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { MailedList } from '#kit/lists/routes.ts';
import { sendDueDraft } from '../mailing.page.tsx';
import type { MailingSources } from '../mailing-state.page.ts';
import { inScopeOf, listOf } from './audience.page.ts';
import { draftPath, type Hold, type StoredMailing } from './rules.ts';

export interface ScheduledParts {
  readonly lists: readonly MailedList[];
  readonly sources: MailingSources;
  mandatesInForce(ctx: Ctx, personId: string): Promise<readonly Mandate[]>;
  /** The request that this viewer would make for this address. */
  visitOf(viewer: Viewer, lang: Lang, address: string, params: Record<string, string>): Visit;
}

export async function sendScheduled(
  { lists, sources, mandatesInForce, visitOf }: ScheduledParts,
  ctx: Ctx,
  mailing: StoredMailing,
): Promise<Hold | null> {
  const mandates = await mandatesInForce(ctx, mailing.authorId);
  const acting = mandates.find((one) => one.id === mailing.mandateId);
  const { list, params = {} } = listOf(lists, mailing) ?? {};
  if (!list) return 'recipients';
  const viewer = acting && { personId: mailing.authorId, name: mailing.author, acting, mandates: [acting] };
  if (!viewer || !admits(list.writers, viewer)) return 'author';
  const visit = visitOf(viewer, mailing.lang, draftPath(mailing), params);
  const scoped = await inScopeOf({ ...visit.ctx, areasOff: ctx.areasOff }, acting);
  try {
    return await sendDueDraft({ ...visit, ctx: scoped }, list, sources);
  } catch (error) {
    // The list refuses its author.
    if (error instanceof Stop) return 'recipients';
    throw error;
  }
}
