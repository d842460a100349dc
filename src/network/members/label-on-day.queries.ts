import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import {
  cachedLabelsOn,
  hasEnded,
  hasSuccessor,
  isMember,
  labelStarts,
  readTerritories,
} from '#label/public.ts';
import { yearOf } from '../model/member.rules.ts';
import {
  earlierLabels,
  isListedWithoutLabel,
  type ResultSubject,
  withLabelsOfDay,
} from './label-on-day.rules.ts';
import { cachedMembers } from './queries.ts';
import { type MembersOfDay, withSuccessions } from './succession.rules.ts';

/** The territories that a member had replaced by this year, as its removal recorded. */
const replacedByRemoved = cached({
  dependsOn: ['network/year'],
  limit: 40,
  load: async ({ db }: Pick<Ctx, 'db'>, year: number): Promise<ReadonlySet<string>> => {
    const { rows } = await sql<{
      id: string;
    }>`select distinct jsonb_array_elements_text(subject -> 'replaces') as id
      from (select distinct on (year, directory_id) subject from network.year where year <= ${year}
        order by year, directory_id, version desc) as kept
      join network.member on member.id::text = subject ->> 'memberId' and state = 'removed' `.execute(db);
    return new Set(rows.map((row) => row.id));
  },
});

/** The members that count on this day, each with the label that its territory had. */
export async function membersOn(ctx: Pick<Ctx, 'db'>, day: string): Promise<MembersOfDay> {
  const given = (await cachedLabelsOn(ctx, day)).filter(
    (one) => !one.renewal && (one.standing.kind !== 'without' || hasEnded(one)),
  );
  const territories = await readTerritories(ctx);
  const gone = territories.all.some((one) => one.successors.length > 0)
    ? await replacedByRemoved(ctx, yearOf(day))
    : new Set<string>();
  const members = withLabelsOfDay(await cachedMembers(ctx), await labelStarts(ctx), given);
  return withSuccessions(members, territories, day, gone);
}

/** The labels held on this day, the ended ones whose territory is still followed, and the members without a label. */
export async function subjectsOn(ctx: Pick<Ctx, 'db'>, day: string): Promise<ResultSubject[]> {
  const [{ members, replaced }, starts] = [await membersOn(ctx, day), await labelStarts(ctx)];
  const { byId } = await readTerritories(ctx);
  const territoryOf = (id: string | null): Pick<ResultSubject, 'territoryId' | 'replaces'> => {
    const territoryId = byId.get(id)?.id ?? id;
    return {
      territoryId,
      replaces: [...replaced].flatMap(([former, takers]) =>
        takers.includes(territoryId ?? '') ? former : [],
      ),
    };
  };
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
      .filter((one) => counted.has(one.slug) && (byLabel.has(one.slug) || !hasSuccessor(one, day)))
      .map(({ slug, since, targets, territoryId }) => ({
        label: { slug, since, targets },
        isLabelled: true,
        earlier: earlierLabels(starts, slug),
        ...territoryOf(territoryId),
        member: byLabel.get(slug),
      })),
    ...members
      .filter((one) => (one.kind !== 'example' || hasLabelled) && isListedWithoutLabel(one, day))
      .map((member) => ({
        label: { slug: member.id, since: null, targets: [] },
        isLabelled: false,
        earlier: [],
        ...territoryOf(member.territoryId),
        member,
      })),
  ];
}
