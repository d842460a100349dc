// Who is told when a visitor asks to meet a member of a delegation.

import type { Ctx } from '#kit/context/ctx.ts';
import { inBoth } from '#kit/context/public-pages.ts';
import type { TradeShow } from '#kit/context/trade-show.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { missionPath } from '../core/access.rules.ts';
import { delegatesOf, mayStillRun, type RequestsTo, standOf } from '../core/model.rules.ts';
import { whereAndWhen } from '../core/trip.messages.ts';
import { delegationWords, requestsToNames } from './delegation.messages.ts';
import { findMission } from './queries.ts';
import { findTrip, survivingSlug } from './withdrawn.queries.ts';

/** For `NewPlan.requestsTo`. Only a territory's own mission may skip its team's approval. */
export function requestsToField(isTerritorys: boolean): FormField<RequestsTo | undefined> {
  const among: RequestsTo[] = isTerritorys ? ['company', 'team', 'nobody'] : ['team', 'nobody'];
  return ask.choice(delegationWords.requestsTo, requestsToNames, { kind: 'radio', among }).ifBlank(undefined);
}

/** What the form of a new mission proposes. */
export function proposedRequestsTo(isTerritorys: boolean): RequestsTo {
  return isTerritorys ? 'company' : 'team';
}

export async function findTradeShow(ctx: Ctx, asked: string): Promise<TradeShow | null> {
  const slug = await survivingSlug(ctx, asked);
  const current = await findMission(ctx, slug);
  const isCancelled = !current && (await findTrip(ctx, slug))?.isCancelled === true;
  const mission = isCancelled ? await findMission(ctx, slug, { withdrawn: true }) : current;
  if (!mission) return null;
  const { name, owner, requestsTo, standing, startsOn, endsOn } = mission;
  const isDirect = !isCancelled && requestsTo === 'company' && mayStillRun(mission, civilDay(ctx.now()));
  return {
    slug,
    name,
    whereAndWhen: inBoth((lang) => whereAndWhen(mission, lang)),
    path: missionPath(mission),
    startsOn,
    endsOn,
    isCancelled,
    stands: new Map(delegatesOf(mission).map((one) => [one.key, standOf(mission, one)])),
    directIn: isDirect && owner ? owner.id : null,
    alertsTeam: requestsTo !== 'nobody' && standing === 'real',
    teamId: owner?.id ?? mission.holderId,
  };
}
