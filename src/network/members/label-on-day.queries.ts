import type { Ctx } from '#kit/context/ctx.ts';
import { cachedLabelsOn, hasEnded, labelStarts } from '#label/public.ts';
import type { Member } from '../model/member.rules.ts';
import { withLabelsOfDay } from './label-on-day.rules.ts';
import { cachedMembers } from './queries.ts';

/** The active members, each with the label that its territory had on this day. */
export async function membersOn(ctx: Pick<Ctx, 'db'>, day: string): Promise<Member[]> {
  const given = (await cachedLabelsOn(ctx, day)).filter(
    (one) => !one.renewal && (one.standing.kind !== 'without' || hasEnded(one)),
  );
  return withLabelsOfDay(await cachedMembers(ctx), await labelStarts(ctx), given);
}
