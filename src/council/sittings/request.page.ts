import { may, mayWithAny } from '#kit/context/viewer.ts';
import { idempotencyKey } from '#kit/forms/idempotency-key.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { withMandate } from '#kit/http/with-mandate.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { placeIn, withoutOwnInterests } from '../assemblies/closed-doors.rules.ts';
import { councilPermissions } from '../core/permissions.ts';
import { councilWords } from '../model/messages.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { isActingChair } from './conduct.rules.ts';
import { findSitting } from './sitting.queries.ts';

/**
 * The sitting that the address names, or « introuvable »: one that is still prepared has no page but its preparation. Behind
 * closed doors it exists for its desks alone; `followedSittingOf` lets the members in.
 */
export async function sittingOf(visit: Visit): Promise<SittingNow> {
  const sitting = found(await findSitting(visit.ctx, visit.params['slug'] ?? ''));
  if (sitting.state === 'drafted') throw new Stop('NOT_FOUND');
  if (sitting.assembly.openTo === 'members' && placeIn(sitting, visit.viewer) !== 'desk')
    throw new Stop('NOT_FOUND');
  return sitting;
}

/** The same for the pages that members follow: behind closed doors, without what an interest keeps them out of. */
export async function followedSittingOf(visit: Visit): Promise<SittingNow> {
  const sitting = await findSitting(visit.ctx, visit.params['slug'] ?? '');
  const member = sitting?.assembly.openTo === 'members' && placeIn(sitting, visit.viewer) === 'member';
  if (!sitting || !member || sitting.state === 'drafted') return sittingOf(visit);
  return withoutOwnInterests(sitting, visit.viewer.personId);
}

/** The same, for somebody of its own assembly only: that of another organisation does not exist for them. */
export async function ownSittingOf(visit: Visit, verb: keyof typeof councilPermissions): Promise<SittingNow> {
  const sitting = await followedSittingOf(visit);
  if (!may(visit.viewer, councilPermissions, verb, sitting.assembly.organisationId))
    throw new Stop('NOT_FOUND');
  return sitting;
}

/** Does this person keep the secretariat or the chair of this sitting? */
export function keepsDesk(visit: Visit, sitting: SittingNow): boolean {
  const { organisationId } = sitting.assembly;
  return (
    mayWithAny(visit.viewer, councilPermissions, 'presence.note', organisationId) ||
    mayWithAny(visit.viewer, councilPermissions, 'chair_desk.keep', organisationId)
  );
}

export function addressOf(sitting: Pick<SittingNow, 'slug'>, desk = ''): string {
  return `/conseil/seances/${sitting.slug}${desk}`;
}

/** The way back from a page of a sitting: the sittings, this sitting, then the pages given. */
export function sittingCrumbs(
  visit: Visit,
  sitting: Pick<SittingNow, 'slug' | 'title'>,
  more: readonly Crumb[] = [],
): Crumb[] {
  return [
    { path: '/conseil/seances', label: councilWords.sittings[visit.lang] },
    { path: addressOf(sitting), label: sitting.title[visit.lang] },
    ...more,
  ];
}

/** The live subject of a sitting's pages. */
export function liveOf(sitting: Pick<SittingNow, 'id'>): string {
  return `council/sitting/${sitting.id}`;
}

/** The sitting that the address names, and the key of the submission; a form that lost it gets a fresh one, so that it is simply done. */
export async function submissionOf(visit: Visit): Promise<{ readonly slug: string; readonly once: string }> {
  return { slug: visit.params['slug'] ?? '', once: idempotencyKey(visit, (await visit.form()).text('once')) };
}

/** The rank that the address names, or « introuvable ». */
export function rankOf(visit: Visit): number {
  const text = visit.params['rank'] ?? '';
  if (!/^[1-9]\d{0,5}$/.test(text)) throw new Stop('NOT_FOUND');
  return Number(text);
}

/** Guards a route of the chair's: of the members, only the one who is recorded as chair passes. */
export function forChair(screen: Screen): Screen {
  return async (visit) => {
    const { acting } = visit.viewer;
    if (acting?.role !== 'council_member') return screen(visit);
    // A president also holds a member's mandate, and conducts under the president's.
    const presiding = withMandate(visit, (one) =>
      may(one, councilPermissions, 'chair_desk.keep', acting.organisationId),
    );
    if (presiding !== visit) return screen(presiding);
    const sitting = await findSitting(visit.ctx, visit.params['slug'] ?? '');
    if (!sitting || !isActingChair(sitting, visit.viewer)) throw new Stop('FORBIDDEN');
    return screen(visit);
  };
}

/** The desk from which this person conducts. */
export function deskOf({ viewer }: Visit): '/bureau' | '/secretariat' {
  return viewer.acting?.role === 'council_secretariat' ? '/secretariat' : '/bureau';
}
