// The amount or the number of places that a call shares out, from one round of decisions to the next.
import type { Deciding } from '../model/deciding.rules.ts';
import type { CallState, OpenRow, Waiting } from './rules.ts';

type Decisions = Pick<Deciding, 'limit' | 'standing'>;

/** The cents or the places that the call's winners hold. */
function heldByWinners({ scored }: CallState, deciding: Decisions): bigint {
  let held = 0n;
  for (const { application } of scored) {
    if (application.isOpen) continue;
    const { outcome, cents = 0n } = deciding.standing(application.id);
    if (deciding.limit?.unit === 'cents') held += cents;
    else if (outcome === 'chosen') held += 1n;
  }
  return held;
}

/** Whether it was left waiting although there was room for it: the manager meant to give no more. */
function wasHeldBack(entry: Waiting | undefined): entry is Waiting & { readonly remainder: bigint } {
  return entry !== undefined && entry.remainder !== null && entry.remainder >= (entry.cents ?? 1n);
}

/** What the page proposes to give now; null for all that is left. */
export function leftToAllocate(
  state: CallState,
  open: readonly OpenRow[],
  deciding: Decisions,
): bigint | null {
  const { allocation = null, waiting } = state;
  if (allocation !== null) {
    const left = allocation - heldByWinners(state, deciding);
    return left < 0n ? 0n : left;
  }
  // Without a total, a decline frees its own amount, or at least one place.
  const firstId = open.find((row) => row.position === 1)?.id;
  const first = waiting.find((one) => one.applicationId === firstId);
  if (!deciding.limit || !wasHeldBack(first)) return null;
  const [freed, next] = [deciding.limit.left - first.remainder, first.cents ?? 1n];
  if (freed <= 0n) return null;
  return freed > next ? freed : next;
}

interface Given {
  /** From the line's settings. */
  readonly target: bigint | null;
  readonly chosen: bigint;
}

/** The total to store after a round. */
export function allocationAfter(
  state: CallState,
  open: readonly OpenRow[],
  deciding: Decisions,
  { target, chosen }: Given,
): bigint | null {
  const held = heldByWinners(state, deciding);
  if (target !== null) return held + (chosen > target ? chosen : target);
  const wasAsked = open.some((row) => row.order !== null);
  return wasAsked ? null : (state.allocation ?? null);
}
