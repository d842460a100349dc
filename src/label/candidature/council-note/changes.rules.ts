import type { CommitmentDraft } from '../commitments/commitment-form.rules.ts';
import { matchRows } from './matching.rules.ts';
import { commitmentOf, type NoteContent, rowOf, type Snapshot, termsOf } from './rules.ts';

/** Null for what was added, or removed. */
export interface Change<Value> {
  readonly before: Value | null;
  readonly now: Value | null;
}

export function pledgeChanges(then: Snapshot, { council, pledges }: NoteContent): Change<CommitmentDraft>[] {
  const matches = matchRows(then.pledges, pledges);
  const changed = then.pledges.flatMap((row) => {
    const now = matches.get(row) ?? null;
    return now && termsOf(rowOf(now)) === termsOf(row) ? [] : [{ before: commitmentOf(row, council), now }];
  });
  const kept = new Set(matches.values());
  return [...changed, ...pledges.filter((one) => !kept.has(one)).map((now) => ({ before: null, now }))];
}

export function figureChanges(
  { figures = [] }: Snapshot,
  today: NonNullable<Snapshot['figures']>,
): Change<string>[] {
  return figures.flatMap(({ label, value }) => {
    if (today.some((one) => one.label === label && one.value === value)) return [];
    return [
      { before: `${label}\u00a0: ${value}`, now: today.find((one) => one.label === label)?.value ?? null },
    ];
  });
}
