import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import { delegationOf } from '../core/model.rules.ts';
import { findMission, listMissions } from './queries.ts';

/** The missions that a territory runs itself, for the download of all its data. */
export async function ownMissions(ctx: Ctx, territory: Scope): Promise<object[]> {
  const missions: object[] = [];
  for (const { requestsTo, holderId: _holderId, isProgrammes: _isProgrammes, ...plan } of await listMissions(
    ctx,
  )) {
    const mission = plan.owner?.id === territory.id && (await findMission(ctx, plan.slug));
    if (!mission) continue;
    const delegation = delegationOf(mission).map(({ name, siren }) => ({ name, siren }));
    // `results` keeps the measures of the released file.
    const contracts = mission.results.find((one) => one.measure === 'contracts') ?? null;
    missions.push({
      ...plan,
      owner_id: territory.id,
      delegation,
      results: mission.results.filter((one) => one !== contracts),
      contracts,
      requestsTo,
    });
  }
  return missions;
}
