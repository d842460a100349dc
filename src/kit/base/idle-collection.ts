// V8 collects garbage only when the program allocates, so a quiet server keeps what its last heavy request left, such as the
// 200 MB of a first map.
import { performance } from 'node:perf_hooks';
import { setImmediate } from 'node:timers/promises';
import { getHeapStatistics } from 'node:v8';

const checkMs = 3_000;
const longestWaitMs = 300_000;
const growthBytes = 30e6;
/** Collecting a larger heap would hold up the next request for too long. */
const heapBytesMax = 500e6;

/**
 * Collects this thread's garbage when its heap has grown and it has been idle for three seconds. Each collection doubles that wait:
 * the next burst of requests runs a fifth slower, and a sitting is quiet between two votes.
 */
export function collectWhenIdle(): void {
  let collectedAt = 0;
  let [idleMs, waitMs] = [0, checkMs];
  let previous = performance.eventLoopUtilization();
  setInterval(async () => {
    idleMs = performance.eventLoopUtilization(previous).utilization < 0.01 ? idleMs + checkMs : 0;
    const bytes = getHeapStatistics().total_physical_size;
    if (idleMs >= waitMs && bytes > collectedAt + growthBytes && bytes < heapBytesMax) {
      waitMs = Math.min(2 * waitMs, longestWaitMs);
      await collectGarbage();
      collectedAt = getHeapStatistics().total_physical_size;
    }
    previous = performance.eventLoopUtilization();
  }, checkMs).unref();
}

/** Gives free pages back to the system, which `gc()` does not. It stops the thread for up to a few seconds, and opens no port. */
export async function collectGarbage(): Promise<void> {
  if (!process.features.inspector) return;
  const session = new (await import('node:inspector/promises')).Session();
  session.connect();
  await session.post('HeapProfiler.collectGarbage');
  // Not from within the inspector's own answer.
  await setImmediate();
  session.disconnect();
}
