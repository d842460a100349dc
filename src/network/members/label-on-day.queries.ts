import type { Ctx } from '#kit/context/ctx.ts';
import { cachedLabelsOn, hasEnded, isMember, labelStarts } from '#label/public.ts';
import type { Member } from '../model/member.rules.ts';
import {
  earlierLabels,
  isListedWithoutLabel,
  type ResultSubject,
  withLabelsOfDay,
} from './label-on-day.rules.ts';
import { cachedMembers } from './queries.ts';

/** The active members, each with the label that its territory had on this day. */
export async function membersOn(ctx: Pick<Ctx, 'db'>, day: string): Promise<Member[]> {
  const given = (await cachedLabelsOn(ctx, day)).filter(
    (one) => !one.renewal && (one.standing.kind !== 'without' || hasEnded(one)),
  );
  return withLabelsOfDay(await cachedMembers(ctx), await labelStarts(ctx), given);
}

/** The labels held on this day, the ended ones whose territory is still followed, and the members without a label. */
export async function subjectsOn(ctx: Pick<Ctx, 'db'>, day: string): Promise<ResultSubject[]> {
  const [members, starts] = [await membersOn(ctx, day), await labelStarts(ctx)];
  const byLabel = new Map(members.map((one) => [one.labelSlug, one]));
  const counted = new Set(
    (await cachedLabelsOn(ctx, day))
      .filter(
        (one) =>
          (isMember(one.standing) && !one.isFictitious) ||
          (byLabel.has(one.slug) && (one.standing.kind !== 'without' || hasEnded(one))),
      )
      .map((one) => one.slug),
  );
  // Fictitious territories are counted once one of them has a label. They are never listed with real ones.
  const hasLabelled = members.some((one) => counted.has(one.labelSlug ?? ''));
  return [
    ...starts
      .filter((one) => counted.has(one.slug))
      .map(({ slug, since, targets, territoryId }) => ({
        label: { slug, since, targets },
        isLabelled: true,
        earlier: earlierLabels(starts, slug),
        territoryId,
        member: byLabel.get(slug),
      })),
    ...members
      .filter((one) => (one.kind !== 'example' || hasLabelled) && isListedWithoutLabel(one, day))
      .map((member) => ({
        label: { slug: member.id, since: null, targets: [] },
        isLabelled: false,
        earlier: [],
        territoryId: member.territoryId,
        member,
      })),
  ];
}
