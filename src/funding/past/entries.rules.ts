// Shares an award's moves among its tranches.
import type { Cents } from '#kit/base/money.ts';
import { assert } from '#kit/base/result.ts';
import type { Posting } from '../model/entry.rules.ts';
import { type Move, storedWords } from './rules.ts';

/** What a tranche has still to pay, and since when. */
export interface OpenTranche {
  readonly id: string;
  readonly cents: Cents;
  readonly since: string;
}

export interface NewTranche extends OpenTranche {
  readonly dueOn: string;
  readonly condition: string;
}

export type AwardPosting = Pick<Posting, 'kind' | 'cents' | 'day' | 'trancheId' | 'bankReference'> &
  Pick<Move, 'isUndated'>;

/** The posting under this act, which says so if the file did not date the payment. */
export function withAct(
  { isUndated, ...posting }: AwardPosting,
  act: string,
): Omit<Posting, 'key' | 'envelopeId'> {
  return { ...posting, act: isUndated ? `${act} (${storedWords.undated})` : act };
}

function byDay(moves: readonly Move[], ...kinds: readonly Move['kind'][]): Move[] {
  return moves.filter((one) => kinds.includes(one.kind)).sort((a, b) => a.day.localeCompare(b.day));
}

/** Takes a move from the tranches that were open on its day, the first one first. */
function take<Tranche extends OpenTranche>(open: Tranche[], { cents, day }: Move): [Tranche, Cents][] {
  const parts: [Tranche, Cents][] = [];
  let rest = cents;
  for (const [index, tranche] of open.entries()) {
    // biome-ignore lint/complexity/useMathMinMax: Math.min does not take a bigint.
    const part = tranche.cents < rest ? tranche.cents : rest;
    if (tranche.since > day || part === 0n) continue;
    parts.push([tranche, part]);
    open[index] = { ...tranche, cents: tranche.cents - part };
    rest -= part;
  }
  assert(rest === 0n, 'the plan found room for each move');
  return parts;
}

/** The tranches that these moves commit. A new award gets one for each payment, then one for the rest. */
export function newTranches(
  moves: readonly Move[],
  isNew: boolean,
  today: string,
  newId: () => string,
): NewTranche[] {
  const rest = byDay(moves, 'commitment').map(({ cents, day }) => ({
    id: newId(),
    cents,
    since: day,
    dueOn: today,
    condition: storedWords.balance as string,
  }));
  const paid = (isNew ? byDay(moves, 'past_payment') : []).flatMap((move) =>
    take(rest, move).map(([{ since }, cents]) => ({
      id: newId(),
      cents,
      since,
      dueOn: move.day,
      condition: storedWords.paid,
    })),
  );
  return [...paid, ...rest.filter((one) => one.cents > 0n)];
}

/** The entries of one award: each added tranche is committed, then payments and reductions take from the open ones. */
export function postingsOf(
  moves: readonly Move[],
  recorded: readonly OpenTranche[],
  added: readonly OpenTranche[],
): AwardPosting[] {
  const open = [...recorded, ...added];
  const taken = (move: Move): AwardPosting[] =>
    take(open, move).map(([{ id }, cents]) => ({ ...move, cents, trancheId: id }));
  // A new award's first tranches are its payments, so those come first.
  const takers =
    recorded.length === 0
      ? [...byDay(moves, 'past_payment'), ...byDay(moves, 'decommitment')]
      : byDay(moves, 'past_payment', 'decommitment');
  return [
    ...added.map(
      ({ id, cents, since }): AwardPosting => ({ kind: 'commitment', cents, day: since, trancheId: id }),
    ),
    ...takers.flatMap(taken),
    ...byDay(moves, 'repayment').map((move) => ({ ...move, bankReference: storedWords.noBankReference })),
  ];
}

/**
 * The entries of so many awards at a time. The ledger checks each batch, so the awards that give money back to the envelope are
 * one batch, which goes before those that only take; an undo goes the other way.
 */
export function entryBatches(postings: readonly Posting[], size: number): Posting[][] {
  const awards = [...Map.groupBy(postings, (one) => one.awardId).values()];
  if (awards.length <= size) return [[...postings]];
  const { lowered = [], others = [] } = Object.groupBy(awards, (own) =>
    own.some((one) => one.kind === 'decommitment') ? 'lowered' : 'others',
  );
  const batches = Array.from({ length: Math.ceil(others.length / size) }, (_, rank) =>
    others.slice(rank * size, (rank + 1) * size).flat(),
  );
  return postings[0]?.reverses ? [...batches, lowered.flat()] : [lowered.flat(), ...batches];
}
