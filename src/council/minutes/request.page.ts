import { may } from '#kit/context/viewer.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { hiddenFromDemo } from '#people/public.ts';
import { recordPermissions } from '../core/permissions.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { sittingOf } from '../sittings/request.page.ts';
import { recordWords } from './messages.ts';

/** May this viewer do it in the sitting's own assembly? */
export function mayKeep(
  visit: Visit,
  sitting: Pick<SittingNow, 'assembly'>,
  verb: keyof typeof recordPermissions,
): boolean {
  return may(visit.viewer, recordPermissions, verb, sitting.assembly.organisationId);
}

/** The sitting that the address names, for who may do this there; « introuvable » for everybody else. */
export async function keptSittingOf(visit: Visit, verb: keyof typeof recordPermissions): Promise<SittingNow> {
  const sitting = await sittingOf(visit);
  if (!mayKeep(visit, sitting, verb)) throw new Stop('NOT_FOUND');
  await checkDemoAccess(visit, sitting);
  return sitting;
}

/** Minutes name every member and their settled text is hashed, so a demo visitor is refused instead of shown masked names. */
export async function checkDemoAccess(visit: Visit, sitting: SittingNow): Promise<void> {
  if (sitting.standing !== 'real') return;
  const hidden = await hiddenFromDemo(visit);
  if (sitting.seats.some((seat) => hidden.has(seat.personId) || hidden.has(seat.substitute?.personId ?? '')))
    throw new Stop('FORBIDDEN', recordWords.notInDemo);
}
