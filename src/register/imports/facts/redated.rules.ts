// Finds the rounds of a file that are stored under another date.
import { type FactContent, type FactReport, isYearTotal } from '#register/actors/figures/data/fact.rules.ts';
import { areNearDates } from '#register/actors/figures/data/same-thing.rules.ts';

const yearMs = 365 * 24 * 3600 * 1000;

/** Null for anything but a round with a stage and an amount. */
function roundKey(actorId: string, fact: FactContent): string | null {
  const { type, kind, cents, currency, separate } = fact;
  const isComparable = type === 'round' && kind !== null && cents !== null && !separate && !isYearTotal(fact);
  return isComparable ? `${actorId} ${kind} ${cents} ${currency}` : null;
}

type FileRound = readonly [
  position: number,
  fact: { readonly actor: { readonly id: string }; readonly content: FactContent },
];

/**
 * By position in the file, the stored round of the same company, stage and amount, less than a year apart. A file that has two such
 * rounds means two. Near dates are left to the rule that counts a deal once.
 */
export function redatedRounds(
  lists: readonly Iterable<FileRound>[],
  storedOf: (actorId: string) => readonly FactReport[],
): Map<number, FactReport> {
  const only = new Map<string, FileRound | null>();
  for (const list of lists)
    for (const row of list) {
      const key = roundKey(row[1].actor.id, row[1].content);
      if (key !== null) only.set(key, only.has(key) ? null : row);
    }
  const found = new Map<number, FactReport>();
  for (const [key, row] of only) {
    if (row === null) continue;
    const [position, { actor, content }] = row;
    const stored = storedOf(actor.id).find(
      (one) =>
        !one.fromFigures &&
        roundKey(actor.id, one) === key &&
        Math.abs(Date.parse(one.date) - Date.parse(content.date)) < yearMs &&
        !areNearDates(one.date, content.date),
    );
    if (stored) found.set(position, stored);
  }
  return found;
}
