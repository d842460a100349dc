// The embedded database lives in its own thread, or process: in the main one it would stall the event loop for up to 300 ms.
import { parentPort, workerData } from 'node:worker_threads';
import { collectWhenIdle } from '../base/idle-collection.ts';
import { startEngine } from './pglite-engine.ts';
import type { WorkerOptions, WorkerRequest } from './pglite-messages.ts';

const send = (message: object): unknown =>
  parentPort ? parentPort.postMessage(message) : process.send?.(message);
if (!parentPort) process.once('disconnect', () => process.exit());

const answer = await startEngine(
  (parentPort ? workerData : JSON.parse(process.argv[2] ?? '')) as WorkerOptions,
  () => process.exit(1),
);
(parentPort ?? process).on('message', async (request: WorkerRequest) => send(await answer(request)));
send({ ready: true });
collectWhenIdle();
