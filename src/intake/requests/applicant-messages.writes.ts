// The caller holds the lock of the application.

import { sql } from 'kysely';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { type RequestStore, tablesOf } from './rules.ts';
import { requestWrites } from './writes.ts';

interface Message {
  readonly store: RequestStore;
  readonly applicationId: string;
  readonly said: string;
}

/** The id of the application's thread that waits for the manager, if it has one. */
async function waitingThread(tx: Tx, store: RequestStore, applicationId: string): Promise<string | null> {
  for (const { schema, ownerColumn } of tablesOf(store)) {
    const { rows } = await sql<{ id: string }>`select id from ${sql.id(schema, 'request')}
      where ${sql.id(ownerColumn)} = ${applicationId} and reason = 'message' and state <> 'resolved'`.execute(
      tx,
    );
    if (rows[0]) return rows[0].id;
  }
  return null;
}

/** Starts a thread that waits for the manager, or adds to the one that already does. */
export async function addApplicantMessage(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  { store, applicationId, said }: Message,
): Promise<void> {
  const { addTurn, storeRequests } = requestWrites(store);
  const waiting = await waitingThread(tx, store, applicationId);
  if (waiting) return addTurn(tx, at, viewer, waiting, { kind: 'explained', said });
  await storeRequests(tx, at, viewer, applicationId, [
    { reason: 'message', said, due: null, item: null, about: null, clock: null },
  ]);
}

/** Keeps a message that needs no reply. A thread that was already waiting for one stays open. */
export async function addApplicantNotice(tx: Tx, at: Date, viewer: Viewer, message: Message): Promise<void> {
  const { store, applicationId } = message;
  const waiting = await waitingThread(tx, store, applicationId);
  await addApplicantMessage(tx, at, viewer, message);
  if (waiting) return;
  const how = { reason: 'message', resolution: 'explanation' } as const;
  await requestWrites(store).resolveRequests(tx, at, 'clock', applicationId, how);
}

/** Closes the thread with the manager's reply. False if it no longer waits for one. */
export async function addManagerReply(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  { store, applicationId, said, requestId }: Message & { readonly requestId: string },
): Promise<boolean> {
  if ((await waitingThread(tx, store, applicationId)) !== requestId) return false;
  const how = { requestId, resolution: 'explanation', said } as const;
  await requestWrites(store).resolveRequests(tx, at, viewer, applicationId, how);
  return true;
}
