// Loaded into the measured program with --import and --expose-gc. On SIGUSR2 it prints the heap's size once caches have given way.
import { setTimeout as sleep } from 'node:timers/promises';
import { getHeapStatistics } from 'node:v8';
import { isMainThread } from 'node:worker_threads';

const held = [];

async function collect() {
  globalThis.gc();
  await sleep(300);
}

async function printHeap() {
  // Totem counts buffers, and drops every cache at the next collection. Pages that are never written take no memory.
  held.push(Buffer.allocUnsafeSlow(2 * getHeapStatistics().heap_size_limit));
  await collect();
  held.pop();
  await collect();
  await collect();
  process.stdout.write(`heap-bytes ${getHeapStatistics().used_heap_size}\n`);
}

if (isMainThread) process.on('SIGUSR2', printHeap);
