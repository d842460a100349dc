import assert from 'node:assert/strict';
import { mock, test } from 'node:test';
import { JobProcess } from '../base/job-process.ts';
import { QueueFull, runForVisitor } from '../base/visitor-work.ts';
import { press } from './pdf-press.ts';
import type { Printed, PrintJob } from './pdf-press-child.ts';

function print(data: string): Promise<Printed> {
  return press({ layout: 'document', standard: 'ua-1', at: 0, data });
}

test('visitors share equal PDFs, have a limited queue, and delay the team by one PDF at most', async (t) => {
  const compiled: string[] = [];
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  const compiler = mock.method(JobProcess.prototype, 'run', async ({ data }: PrintJob): Promise<Printed> => {
    compiled.push(data);
    await released;
    return { ok: true, bytes: new Uint8Array(1) };
  });
  t.after(() => compiler.mock.restore());
  const names = [...Array.from({ length: 40 }, (_, rank) => `visitor ${rank}`), 'visitor 0'];
  const visitors = Promise.allSettled(names.map((name) => runForVisitor(() => print(name))));
  await new Promise(setImmediate);
  const team = print('team');
  release();
  await team;
  const refused = (await visitors).filter(
    (one) => one.status === 'rejected' && one.reason instanceof QueueFull,
  );
  assert.deepEqual([compiled.indexOf('team'), compiled.length, refused.length], [1, 33, 8]);
  assert.ok((await runForVisitor(() => print('visitor 39'))).ok);
});
