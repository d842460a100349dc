// A commitment whose whole amount was received is kept. Nothing is stored, so correcting a receipt takes it back.
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Commitment, CommitmentEvent } from '../core/commitment.rules.ts';

const words = {
  fr: 'Versé en entier, selon le suivi du projet.',
  en: 'Paid in full, according to the project’s follow-up.',
} as const;

/** The amounts of those in cash that are not yet kept, in cents, by id. */
export function openPledges(commitments: readonly Commitment[]): Map<string, number> {
  const open = commitments.filter(({ kind, now }) => kind === 'cash' && now.state === 'pledged');
  return new Map(open.map(({ id, now }) => [id, Number(now.amountCents)]));
}

/** `paid` gives the date of the last payment, by id. */
export function withPayment<One extends Commitment>(
  commitment: One,
  paid?: ReadonlyMap<string, PartialDate>,
): One {
  const { id, now, events } = commitment;
  const at = paid?.get(id);
  if (!at) return commitment;
  const event: CommitmentEvent = {
    id: `payment-${id}`,
    at,
    kind: 'fulfilled',
    amountCents: null,
    due: null,
    words,
    source: null,
    mark: 'S',
  };
  return { ...commitment, events: [...events, event], now: { ...now, state: 'fulfilled', fulfilledAt: at } };
}
