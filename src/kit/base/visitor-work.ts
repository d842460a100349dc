// Marks the work done for a public page, so that the queues beneath it can limit it and let the site's own users go first.
import { AsyncLocalStorage } from 'node:async_hooks';
import type { Said } from './i18n.ts';

const current = new AsyncLocalStorage<{ isOpen: boolean }>();

/** What `work` leaves running after its end, such as a task that it woke, is no longer the visitor's. */
export async function runForVisitor<Value>(work: () => Value | Promise<Value>): Promise<Value> {
  const scope = { isOpen: true };
  try {
    return await current.run(scope, work);
  } finally {
    scope.isOpen = false;
  }
}

export function isVisitorWork(): boolean {
  return current.getStore()?.isOpen === true;
}

const waitingPdfsMax = 32;

const busy = {
  fr: 'Trop de documents sont en préparation. Réessayez dans une minute.',
  en: 'Too many documents are being prepared. Try again in a minute.',
} as const;

export class QueueFull extends Error {
  readonly retrySeconds: number = 60;
  readonly explanation: Said = busy;
}

/** `waiting` counts the visitors' PDFs in one queue. */
export function checkRoomForPdf(waiting: number): void {
  if (waiting >= waitingPdfsMax) throw new QueueFull();
}
