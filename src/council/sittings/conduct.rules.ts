import type { Viewer } from '#kit/context/viewer.ts';
import { chairedItem, chairOf } from '../model/chair.rules.ts';
import type { ItemNow, SittingNow } from '../model/sitting.rules.ts';
import { quorumCountNow } from './checks.rules.ts';
import type { Asking } from './steps.rules.ts';

/** Is this a member who is recorded as chair at this moment? */
export function isActingChair(sitting: SittingNow, { acting, personId }: Viewer): boolean {
  if (acting?.role !== 'council_member' || acting.organisationId !== sitting.assembly.organisationId)
    return false;
  return chairOf(sitting)?.personId === personId;
}

/** The president, the member who chairs, and the clerk on the chair's behalf. */
export function conducts(sitting: SittingNow, viewer: Viewer): boolean {
  const role = roleIn(sitting, viewer);
  const isOwn = viewer.acting?.organisationId === sitting.assembly.organisationId;
  return isOwn && (role === 'council_president' || role === 'council_secretariat');
}

/** The role that the state tables judge: a member who chairs has the president's powers (L2121-14 CGCT). */
export function roleIn(sitting: SittingNow, viewer: Viewer): string | null {
  return isActingChair(sitting, viewer) ? 'council_president' : (viewer.acting?.role ?? null);
}

export function askingOf(sitting: SittingNow, viewer: Viewer, item: ItemNow | null = null): Asking {
  return {
    role: roleIn(sitting, viewer),
    quorum: quorumCountNow(sitting, item),
    chairMissing: chairOf(sitting, item ?? chairedItem(sitting)) === null,
    // The secretariat of an expert committee is the office that asks for its opinion and writes it.
    chairOnly: sitting.assembly.openTo === 'members' && !sitting.personalVotes,
  };
}
