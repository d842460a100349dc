import type { Standing } from '#funding/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { latestResults, type MissionMeasure } from '../core/model.rules.ts';
import { listMissions, readResults } from './queries.ts';

export interface StartedMission {
  readonly standing: Standing;
  readonly awardId: string | null;
  /** What is absent is not known. Amounts are cents. */
  readonly results: Readonly<Partial<Record<MissionMeasure, number>>>;
}

/** The programme's own missions that had started by a day, with their results as they were known then. */
export async function startedMissions(ctx: Ctx, day: string): Promise<StartedMission[]> {
  const started: StartedMission[] = [];
  for (const { slug, owner, startsOn, standing, award_id } of await listMissions(ctx)) {
    if (owner || startsOn > day) continue;
    const known = latestResults((await readResults(ctx, slug)).filter((one) => one.asOf <= day));
    const results = Object.fromEntries(known.map((one) => [one.measure, Number(one.value)]));
    started.push({ standing, awardId: award_id, results });
  }
  return started;
}
