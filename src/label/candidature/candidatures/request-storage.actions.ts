import { requestWrites } from '#intake/writes.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { InstructionTables } from '../../model/examination.tables.ts';
import { labelRequests } from '../../model/request-life.rules.ts';
import { restartClock } from './completeness-clock.actions.ts';

export const { storeRequests, addTurn, turnRequest, resolveRequests } = requestWrites(labelRequests);

/**
 * What the State recommends when it sends a file back (LBL-10, T15): one request each, which the next deposit lists with its
 * answer. Called inside the act that sends back, which has checked that there is at least one.
 */
export async function storeRecommendations(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  candidatureId: string,
  texts: readonly string[],
): Promise<void> {
  const bare = { reason: 'recommendation', item: null, about: null, due: null, clock: null } as const;
  if (texts.length > 0)
    await storeRequests(
      tx,
      at,
      viewer,
      candidatureId,
      texts.map((said) => ({ ...bare, said })),
    );
}

/**
 * A version was filed: it answers what was missing, and keeps the promises to correct in it. What else was asked still waits for
 * its answer. The time of the completeness check runs again if it waited for that. Answers who had asked.
 */
export async function answerWithDeposit(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  candidatureId: string,
  version: number,
): Promise<readonly string[]> {
  const rows = await tx
    .withTables<InstructionTables>()
    .updateTable('label.request')
    .set({ state: 'answered' })
    .where('candidature_id', '=', candidatureId)
    .where((where) =>
      where.or([
        where('state', '=', 'promised'),
        where.and([where('state', '=', 'asked'), where('reason', '=', 'missing')]),
      ]),
    )
    .returning(['id', 'person_id'])
    .execute();
  for (const { id } of rows) await addTurn(tx, at, viewer, id, { kind: 'filed', said: '', version });
  await restartClock(tx, candidatureId, at);
  return rows.map((row) => row.person_id);
}
