// The caller holds the lock of the application.
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { listRequests } from './queries.ts';
import { isOpenMessage, type RequestStore } from './rules.ts';
import { requestWrites } from './writes.ts';

export interface Message {
  readonly store: RequestStore;
  readonly applicationId: string;
  readonly said: string;
}

/** Starts a thread that waits for the manager, or adds to the one that already does. */
export async function addApplicantMessage(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  { store, applicationId, said }: Message,
): Promise<void> {
  const { addTurn, storeRequests } = requestWrites(store);
  const waiting = (await listRequests({ db: readOnly(tx) }, store, applicationId)).find(isOpenMessage);
  if (waiting) return addTurn(tx, at, viewer, waiting.id, { kind: 'explained', said });
  await storeRequests(tx, at, viewer, applicationId, [
    { reason: 'message', said, due: null, item: null, about: null, clock: null },
  ]);
}

/** Closes the thread with the manager's reply. False if it no longer waits for one. */
export async function addManagerReply(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  { store, applicationId, said, requestId }: Message & { readonly requestId: string },
): Promise<boolean> {
  const all = await listRequests({ db: readOnly(tx) }, store, applicationId);
  if (all.find(isOpenMessage)?.id !== requestId) return false;
  const how = { requestId, resolution: 'explanation', said } as const;
  await requestWrites(store).resolveRequests(tx, at, viewer, applicationId, how);
  return true;
}
