// What somebody who can query the database learns of a secret vote.
import assert from 'node:assert/strict';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { select } from '../upgrade/snapshot.ts';

/** The ballots of the only secret vote, in the order of their rows. */
export function storedBallots(source: ConnectionSource) {
  return select<{ id: string; choice: string; written: string }>(
    source,
    `select id::text, choice, xmin::text || ' ' || cmin::text as written from council.secret_ballot order by ctid`,
  );
}

/** For a vote whose first 24 voters voted for, and the next 16 against. */
export async function assertUnlinked(source: ConnectionSource): Promise<void> {
  const ballots = await storedBallots(source);
  const inOrder = [...Array(24).fill('for'), ...Array(16).fill('against')];
  const choices = ballots.map((one) => one.choice);
  assert.deepEqual(choices.toSorted().toReversed(), inOrder);
  assert.notDeepEqual(choices, inOrder);
  assert.equal(new Set(ballots.map((one) => one.written)).size, 1);
  const ids = ballots.map((one) => one.id);
  assert.deepEqual(ids, ids.toSorted());
}
