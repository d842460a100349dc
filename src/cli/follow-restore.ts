// A platform cannot open a console without starting the site, so a restore may run beside a server.
import { setTimeout as wait } from 'node:timers/promises';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { GuardedSource, restorePollMs } from '#kit/db/restore-guard.ts';
import { backupWords } from './backup/messages.ts';
import type { ExitCode, Io } from './io.ts';

type Start = (untilStopped: (source: ConnectionSource) => Promise<void>) => Promise<ExitCode>;

/** Runs `start`, then stops it and runs it again whenever a restore has replaced its database. */
export async function restartingAfterRestore(
  io: Io,
  untilStopped: () => Promise<void>,
  start: Start,
): Promise<ExitCode> {
  const stop = new AbortController();
  let stopped: Promise<void> | undefined;
  for (;;) {
    const code = await start((source) => {
      stopped ??= untilStopped().then(() => stop.abort());
      return source instanceof GuardedSource
        ? Promise.race([stopped, untilReplaced(source, io, stop.signal)])
        : stopped;
    });
    if (code !== 0 || stop.signal.aborted) return code;
  }
}

async function untilReplaced(source: GuardedSource, io: Io, signal: AbortSignal): Promise<void> {
  let told = source.state;
  while (told !== 'replaced' && (await wait(restorePollMs, true, { signal }).catch(() => false))) {
    await source.acquire().then(source.release, () => {});
    if (source.state === told) continue;
    told = source.state;
    io.err(backupWords[told === 'restoring' ? 'unfinished' : 'servingAgain'][io.lang]);
  }
}
