import type { Standing } from '#funding/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { listMissions } from './queries.ts';

/** How many of the programme's own missions had started by a day, in each set of books. */
export async function countMissions(ctx: Ctx, day: string): Promise<Record<Standing, number>> {
  const started = (await listMissions(ctx)).filter((one) => !one.owner && one.startsOn <= day);
  const real = started.filter((one) => one.standing === 'real').length;
  return { real, rehearsal: started.length - real };
}
