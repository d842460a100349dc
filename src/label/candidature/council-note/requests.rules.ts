// A request is a pledge that waits in its note, and reaches the dossier when the vote is confirmed. Release 0.8 stored all
// pledges so. A note whose dossier takes no new commitment does too.
import { nameBasedId } from '#kit/base/ids.ts';
import { matchRows } from './matching.rules.ts';
import { commitmentOf, type Pledge, rowOf, type StoredNote, termsOf, withKnownTerms } from './rules.ts';

export function isRequest(pledge: Pledge): boolean {
  return pledge.recorded === null || termsOf(rowOf(pledge)) !== termsOf(rowOf(pledge.recorded));
}

/** The council's commitments with its note's requests. `originals` are those commitments as first entered, withdrawn ones included. */
export function withRequests(
  note: StoredNote,
  current: readonly Pledge[],
  originals: readonly Pledge[],
): Pledge[] {
  const pledges = new Map(current.map((one) => [one.id, one]));
  const matches = matchRows(note.requests, current);
  const sources = matchRows(note.requests, originals);
  for (const row of note.requests) {
    const original = row.id ? originals.find(({ id }) => id === row.id) : sources.get(row);
    // A mere copy of a commitment follows its corrections.
    if (original && !row.id && termsOf(row) === termsOf(rowOf(original))) continue;
    const pledge = matches.get(row) ?? (original && pledges.get(original.id));
    if (pledge) pledges.set(pledge.id, withKnownTerms(pledge, row));
    if (pledge || original) continue;
    const id = row.id ?? nameBasedId(`${note.id}/${termsOf(row)}`);
    pledges.set(id, { ...commitmentOf(row, note.council), id, recorded: null });
  }
  return [...pledges.values()];
}
