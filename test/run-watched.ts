// The process of `--watch`. At each save it runs again the test files, and the sources that changed or import one that did.
import { once } from 'node:events';
import { describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { forgetChanged, importSource, useWorkersIn } from '../bin/source-loader.mjs';
import { endMark, loading, loadingMark } from './current-test.ts';

const [folder = '', ...files] = process.argv.slice(2);
/** Time for the reporter to print before the runner does. */
const reportMs = 50;

useWorkersIn(folder);
process.on('disconnect', () => process.exit());
process.on('SIGINT', () => process.exit());
do {
  for (const file of files) await runFile(file);
  await test(endMark, () => {});
  await sleep(reportMs);
  process.send?.('done');
  await once(process, 'message');
} while (forgetChanged({ kept: 'test/harness/test-database.ts', others: files }));
process.send?.('restart');

/** In a suite, so that the file's `after` hooks run at its end. */
async function runFile(file: string): Promise<void> {
  const loaded = Promise.withResolvers<unknown>();
  void test(loadingMark + file, async () => void (await loaded.promise));
  loading.file = file;
  void describe('*', () => importSource(file).then(loaded.resolve, loaded.reject));
  await loaded.promise.catch(() => {});
}
