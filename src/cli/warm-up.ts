// Loads the team's table of a large directory while no request is being answered: after a start, and after many organisations changed.
import { setTimeout as wait } from 'node:timers/promises';
import { type AppParts, contextOf } from '#app/app.ts';
import { isLoadAwaited } from '#kit/cache/cache.ts';
import { nobody } from '#kit/context/viewer.ts';
import { jobsOf } from '#kit/jobs/job-list.ts';
import {
  largeChangeWatcher,
  largeTables,
  loadColumns,
  loadIndexes,
  loadTable,
} from '#register/team-table/table/values/warm-up.queries.ts';
import type { HttpServer } from './http-server.ts';

/** A step starts only after so long without a request. A browser's requests for one page follow each other more closely. */
const quietMs = 50;
const pollMs = 10;
/** After a start or an import, the first pages go first: loading waits so long, and then for a reader's pause. */
const [startAfterMs, readerPauseMs] = [1000, 300];
/** How often it looks for writes, in memory. */
const watchEveryMs = 500;
/** So that one long request does not stop a load. */
const giveWayMsMax = 2000;

type Traffic = Pick<HttpServer, 'quietMs'>;

/** Answers how to stop. A load that is under way is not waited for: it ends with the database. */
export function startWarmUp(parts: AppParts, traffic: Traffic): () => Promise<void> {
  const stopping = new AbortController();
  // It ends only by being stopped.
  warmUp(parts, traffic, stopping.signal).catch(() => {});
  return async () => stopping.abort();
}

async function warmUp(parts: AppParts, traffic: Traffic, signal: AbortSignal): Promise<never> {
  const ctx = { ...contextOf(parts, nobody), giveWay: givingWay(traffic) };
  const hasChangedMuch = largeChangeWatcher();
  const hasJob = (): boolean =>
    jobsOf(parts.live)
      .all()
      .some((job) => job.state === 'running');
  const untilQuiet = async (ms = quietMs): Promise<void> => {
    signal.throwIfAborted();
    while (traffic.quietMs() < ms || hasJob()) await wait(pollMs, null, { signal });
  };
  const attempt = async (work: () => Promise<unknown>): Promise<void> => {
    await untilQuiet();
    await work().catch((error: unknown) => {
      signal.throwIfAborted();
      parts.log({ level: 'warn', part: 'warm-up', error: String(error) });
    });
  };
  const warmTables = async (): Promise<void> => {
    if (!(await hasChangedMuch(ctx))) return;
    await wait(startAfterMs, null, { signal });
    await untilQuiet(readerPauseMs);
    const tables = await largeTables(ctx);
    await untilQuiet();
    for (const steps of [...tables.map(loadTable), loadColumns(tables), loadIndexes(tables)])
      for await (const _step of steps) await untilQuiet();
  };

  let moment = parts.live.moment();
  await attempt(warmTables);
  for (;;) {
    await wait(watchEveryMs, null, { signal });
    if (parts.live.moment() === moment) continue;
    moment = parts.live.moment();
    await attempt(warmTables);
  }
}

/** Waits for the requests under way, unless one waits for a load. After `giveWayMsMax`, it waits no more until they have ended. */
export function givingWay(traffic: Traffic): () => Promise<void> {
  let hasWaitedEnough = false;
  return async () => {
    if (traffic.quietMs() > 0) hasWaitedEnough = false;
    const until = performance.now() + giveWayMsMax;
    while (!hasWaitedEnough && !isLoadAwaited() && traffic.quietMs() === 0) {
      await wait(pollMs);
      hasWaitedEnough = performance.now() > until;
    }
  };
}
