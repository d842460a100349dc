// `run-untracked.ts COUNTS FILE...` runs test files in this process, without the async hook by which node:test tells which
// test an uncaught error came from. The hook runs for every promise, stories make millions, and no option turns it off.
// An uncaught error still fails the run but names no test, and `describe` does not group tests.
import { type AsyncHook, createHook } from 'node:async_hooks';
import { createWriteStream } from 'node:fs';
import { PassThrough, Readable } from 'node:stream';
import { mock, run } from 'node:test';
import { setFlagsFromString } from 'node:v8';
import countReporter from './count-reporter.ts';
import quietReporter from './quiet-reporter.ts';

const [counts = '', ...files] = process.argv.slice(2);

// Stories last minutes, long enough to gain from optimising more of the embedded database than bin/engine.mjs does.
if (files.some((file) => /\.story\.|\bstories\b/.test(file)))
  setFlagsFromString('--wasm-tiering-budget=13000000');
// V8's default: bin/engine.mjs saves memory with more collections.
setFlagsFromString('--heap-growing-percent=0');

const enable = mock.method(Object.getPrototypeOf(createHook({})) as AsyncHook, 'enable');
const events = run({ files, isolation: 'none', timeout: 600_000 });
for (const call of enable.mock.calls) call.result?.disable();
enable.mock.restore();

events.on('test:summary', ({ success }) => {
  if (!success) process.exitCode = 1;
});
const copy = (): PassThrough => events.pipe(new PassThrough({ objectMode: true }));
Readable.from(quietReporter(copy())).pipe(process.stdout);
Readable.from(countReporter(copy())).pipe(createWriteStream(counts));
