// Keeps the process within a small host's memory: caches give way as the heap fills.

import { totalmem } from 'node:os';
import { constants, PerformanceObserver } from 'node:perf_hooks';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { collectGarbage } from '#kit/base/idle-collection.ts';
import { beforeEachProcess, endProcessIdleFor, runOneProcessAtATime } from '#kit/base/job-process.ts';
import { dropUnusedValues, type RoomMaker, setRoomMaker, setSmallHost } from '#kit/base/memory-room.ts';

const mebibyte = 2 ** 20;

/** Below this, child processes run one at a time, and the embedded database keeps less in memory. */
const smallMemoryBytes = 800 * mebibyte;

/** From each share of the limit, how long a cached value may stay unused. */
const idleLimits = [
  { share: 0.9, ms: 0 },
  { share: 0.83, ms: 5_000 },
  { share: 0.76, ms: 60_000 },
  { share: 0.68, ms: 600_000 },
];

/** Buffers are outside the heap, but in the container. Together with the heap they may take this many times its limit. */
const withBuffersFactor = 1.4;

/**
 * The bytes that long-lived objects may take. `options` are Node's, from the environment and then from the command line.
 * V8's own figure adds the young generation, which is large when only the option limits the heap.
 */
export function heapLimit(options: string, reported = getHeapStatistics().heap_size_limit): number {
  const given = [...options.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1];
  return Math.min(reported, Number(given) * mebibyte || reported);
}

/**
 * The bytes that the process and its children may take: the container's limit. Without one, Node answers nothing, 0 or a huge
 * number. The heap, which a host that hides its limit is told to set, is then taken to be half.
 */
export function memoryLimit(
  heap: number,
  container = process.constrainedMemory(),
  machine = totalmem(),
): number {
  return container > 0 && container < machine ? container : Math.min(2 * heap, machine);
}

/** How long a cached value may stay unused with so many bytes in use after a collection; null for ever. */
export function idleLimit(heap: number, buffers: number, limit: number): number | null {
  const used = Math.max(heap, (heap + buffers) / withBuffersFactor);
  return idleLimits.find(({ share }) => used >= share * limit)?.ms ?? null;
}

/** The embedded database is outside the heap: the process may fill its container while the heap has room. */
function residentIdleLimit(resident: number, memory: number): number | null {
  if (resident >= 0.85 * memory) return 1_000;
  return resident >= 0.8 * memory ? 5_000 : null;
}

/** From this share of the container, an idle child process takes the room that the server is about to need. */
const crowdedShare = 0.75;
/** Documents that are printed in a row keep their process. */
const betweenJobsMs = 2_000;
/** The embedded database also grows while a child process works. */
const embeddedSpareMegabytes = 20;

/** Until the process is within `bytes`: collects garbage, then drops the values unused for a minute, then all. */
export async function shrinkTo(bytes: number, collect: () => Promise<void> = collectGarbage): Promise<void> {
  for (const idleMs of [Infinity, 60_000, 0]) {
    if (process.memoryUsage.rss() <= bytes) return;
    dropUnusedValues(idleMs);
    await collect();
  }
}

/** Work is refused beyond this share of the limit: the rest is for small requests. */
const fullShare = 0.95;
/** Idle caches are dropped down to this share, so that the next statement does not collect again. */
const roomyShare = 0.9;

export interface Heap {
  /** Garbage included. */
  usedBytes(): number;
  collect(): void;
}

export function roomMaker(limit: number, heap: Heap): RoomMaker {
  return (bytes) => {
    const fits = (share: number): boolean => heap.usedBytes() + bytes <= share * limit;
    if (fits(fullShare)) return true;
    for (const idleMs of [Infinity, 5_000, 0]) {
      // What was just used would have to be read again at once.
      if (idleMs === 0 && fits(fullShare)) return true;
      dropUnusedValues(idleMs);
      heap.collect();
      if (fits(roomyShare)) return true;
    }
    return fits(fullShare);
  };
}

const ownHeap: Heap = {
  usedBytes: () => getHeapStatistics().used_heap_size,
  collect: () => {
    // V8 would take a few collections in a row that free little for a reason to end the process.
    setFlagsFromString('--no-detect-ineffective-gcs-near-heap-limit');
    setFlagsFromString('--expose-gc');
    runInNewContext('gc()');
  },
};

let watchedBytes = Number.POSITIVE_INFINITY;

/** The limit that `watchMemory` found. */
export function hostBytes(): number {
  return watchedBytes;
}

export function watchMemory(heap: number, hasEmbedded: boolean): void {
  const memory = memoryLimit(heap);
  watchedBytes = memory;
  // A heap that was set too large for its container must not be filled.
  const limit = Math.min(heap, memory / 2);
  setRoomMaker(roomMaker(Math.min(heap, (memory / 2) * withBuffersFactor), ownHeap));
  setSmallHost(memory < smallMemoryBytes);
  runOneProcessAtATime(memory < smallMemoryBytes);
  const spare = hasEmbedded ? embeddedSpareMegabytes : 0;
  beforeEachProcess((megabytes) => shrinkTo(memory - (megabytes + spare) * mebibyte));
  new PerformanceObserver((list) => {
    const kinds = list.getEntries().map((entry) => (entry as { detail?: { kind: number } }).detail?.kind);
    if (!kinds.includes(constants.NODE_PERFORMANCE_GC_MAJOR)) return;
    const { used_heap_size, external_memory } = getHeapStatistics();
    const ms = idleLimit(used_heap_size, external_memory, limit);
    const resident = process.memoryUsage.rss();
    if (resident >= crowdedShare * memory) endProcessIdleFor(betweenJobsMs);
    const residentMs = hasEmbedded ? residentIdleLimit(resident, memory) : null;
    if (ms !== null || residentMs !== null)
      dropUnusedValues(Math.min(ms ?? Infinity, residentMs ?? Infinity));
  }).observe({ entryTypes: ['gc'] });
}
