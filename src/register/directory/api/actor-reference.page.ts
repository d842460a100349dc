// How facts, contacts and memberships name their organisation.
import { z } from 'zod';
import { type ApiFault, faultsFrom } from '#kit/api/problem.ts';
import type { ApiRequest, Filter } from '#kit/api/resource.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { type ActorRow, actorNamed } from './actors.queries.ts';
import { actorRefusals, actorWords } from './messages.ts';

export const actorReference = z.string().max(200).describe('The id or the slug of an organisation');
export const actorFilter: Filter<string> = { shape: actorReference, said: actorWords.reference };

export function isTeamOf({ viewer }: ApiRequest, territoryId: string): boolean {
  return mayWithAny(viewer, registerPermissions, 'actor.edit', territoryId);
}

/** The listed or archived actor of the request's territory with this id or slug. */
export async function referredActor({ ctx }: ApiRequest, name: string | undefined): Promise<ActorRow | null> {
  const row = name === undefined ? null : await actorNamed(ctx, name);
  return row && row.territoryId === ctx.territory?.id ? row : null;
}

export function unknownActor({ lang }: ApiRequest): ApiFault[] {
  return faultsFrom([{ field: 'actorId', code: 'ACTOR_UNKNOWN' }], actorRefusals, lang);
}
