import { may } from '#kit/context/viewer.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { eventPermissions } from './permissions.ts';
import { findEvent } from './queries.ts';
import type { TerritoryEvent } from './rules.ts';

export function isTeam({ ctx, viewer }: Visit): boolean {
  return ctx.territory !== undefined && may(viewer, eventPermissions, 'event.manage', ctx.territory.id);
}

export function requireTeam(visit: Visit): void {
  if (!isTeam(visit)) throw new Stop('NOT_FOUND');
}

/** The event in the address, for its territory's team. */
export async function ownEvent(visit: Visit): Promise<TerritoryEvent> {
  requireTeam(visit);
  return found(await findEvent(visit.ctx, visit.params['id'] ?? ''));
}
