// The script that Node's runner starts: it runs built test files one after another, each as a suite named by its source.
// Files share a process because loading the program and the example takes longer than most of them.
import '../bin/script-start.mjs';
import { describe } from 'node:test';
import { setFlagsFromString } from 'node:v8';
import { afterAllFiles } from './current-test.ts';

const files: [source: string, built: string][] = JSON.parse(process.argv[2] ?? '[]');
const fewFiles = 3;

// Stories last minutes, long enough to gain from optimising more of the embedded database than bin/engine.mjs does.
if (files.length > fewFiles && files.some(([source]) => /\.story\.|\bstories\b/.test(source)))
  setFlagsFromString('--wasm-tiering-budget=13000000');
// V8's default: bin/engine.mjs saves memory with more collections.
setFlagsFromString('--heap-growing-percent=0');

for (const [source, built] of files)
  await describe(source, async () => {
    await import(built);
  });
for (const close of afterAllFiles) await close();
