// Marks the work done for a public page, so that the queues beneath it can limit it and let the site's own users go first.
import { AsyncLocalStorage } from 'node:async_hooks';
import type { Viewer } from '../context/viewer.ts';
import { Stop } from './stop.ts';

const current = new AsyncLocalStorage<{ isOpen: boolean }>();

/** Anybody can get an applicant's or a company's account. */
export function isVisitor({ mandates }: Viewer): boolean {
  return mandates.every(({ role }) => ['beneficiary', 'company_manager', 'company_member'].includes(role));
}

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

export class QueueFull extends Stop {
  readonly retrySeconds: number = 60;
  constructor() {
    super('TOO_MANY_REQUESTS', busy);
  }
}

/** `waiting` counts the visitors' PDFs in one queue. */
export function checkRoomForPdf(waiting: number): void {
  if (waiting >= waitingPdfsMax) throw new QueueFull();
}
