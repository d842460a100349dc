import type { Standing } from '#funding/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { latestResults, type MissionMeasure } from '../core/model.rules.ts';
import { listMissions, readResults } from './queries.ts';

export interface StartedMission {
  readonly standing: Standing;
  readonly awardId: string | null;
  /** No territory announced it. */
  readonly isProgrammes: boolean;
  /** What is absent is not known. Amounts are cents. */
  readonly results: Readonly<Partial<Record<MissionMeasure, number>>>;
}

/** The missions that the programme announced or that are tied to an award, and that had started by a day, with their results as they were known then. */
export async function startedMissions(ctx: Ctx, day: string): Promise<StartedMission[]> {
  const started: StartedMission[] = [];
  for (const { slug, isProgrammes, startsOn, standing, award_id } of await listMissions(ctx)) {
    if (!(isProgrammes || award_id) || startsOn > day) continue;
    const known = latestResults((await readResults(ctx, slug)).filter((one) => one.asOf <= day));
    const results = Object.fromEntries(known.map((one) => [one.measure, Number(one.value)]));
    started.push({ standing, awardId: award_id, isProgrammes, results });
  }
  return started;
}
