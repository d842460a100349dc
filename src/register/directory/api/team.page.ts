// For the resources that only a territory's team reads.
import { Problem } from '#kit/api/problem.ts';
import type { ApiRequest } from '#kit/api/resource.ts';
import type { Scope } from '#kit/context/scope.ts';
import type { Gate } from '#kit/http/route.ts';
import { those } from '#kit/http/route-line.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { isTeamOf, referredActor } from './actor-reference.page.ts';

export const team: Gate = those(registerPermissions, 'actor.edit');

/** The request's territory. Stops anybody outside its team. */
export function ownTerritory(request: ApiRequest): Scope {
  const { territory } = request.ctx;
  if (!territory || !isTeamOf(request, territory.id)) throw new Problem('FORBIDDEN');
  return territory;
}

/** The ids that the filter `actor` lets through; undefined without it. */
export async function filteredActors(
  request: ApiRequest,
  actor: string | undefined,
): Promise<string[] | undefined> {
  if (actor === undefined) return undefined;
  const row = await referredActor(request, actor);
  return row ? [row.id] : [];
}
