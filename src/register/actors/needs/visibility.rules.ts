import { mayPublish, type Side } from '../publishing/rules.ts';
import { hasLapsed, type Need } from './need.rules.ts';

export interface HeldNeed {
  /** Null once removed. */
  readonly need: Need | null;
  /** It stays the company's when the team removes it. */
  readonly hiddenBy: Side | null;
}

/** Whether `wanted` says it in other words than the hidden need. */
function hasOwnText(wanted: Need, hidden: Need): boolean {
  return wanted.note !== hidden.note && !(hidden.note !== null && wanted.note?.includes(hidden.note));
}

/** A company may always announce a need in its own words. The team may only once the company's private need has lapsed. */
export function mayPublishNeed(wanted: Need, held: HeldNeed | undefined, side: Side, day: string): boolean {
  if (held === undefined || mayPublish(side, held.hiddenBy)) return true;
  const { need } = held;
  if (need === null) return false;
  if (hasLapsed(need, day)) return need.note === null || hasOwnText(wanted, need);
  return side === 'company' && hasOwnText(wanted, need);
}

/** What is stored when this side writes a need, or removes it. */
export function settleNeed(
  wanted: Need | null,
  held: HeldNeed | undefined,
  side: Side,
  day: string,
): HeldNeed {
  const hiddenBy = held?.hiddenBy ?? null;
  if (wanted === null)
    return { need: null, hiddenBy: side === 'team' && hiddenBy === 'company' ? hiddenBy : null };
  const isOwn = mayPublishNeed(wanted, held, side, day);
  if (wanted.isPublic && isOwn) return { need: wanted, hiddenBy: null };
  // Private words belong to whoever wrote them last, but the team cannot take over the company's need.
  const changesText = !wanted.isPublic && wanted.note !== held?.need?.note;
  const changesSide = hiddenBy === null || (changesText && (isOwn || side === 'company'));
  return { need: { ...wanted, isPublic: false }, hiddenBy: changesSide ? side : hiddenBy };
}
