import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { brotliDecompressSync } from 'node:zlib';
import { filesFolder } from '../harness/files-folder.ts';
import { openInThread } from '../harness/test-database.ts';
import {
  jsonLayout,
  type Layout,
  layoutBreaks,
  layoutOf,
  type RecordedExports,
  resultDefinitions,
} from './exports/layout.ts';
import { isAllowedChange } from './requests/allowed-changes.ts';
import { onInstance } from './requests/instance.ts';
import { fixture, readSnapshot } from './snapshot.ts';
import { releasedTables } from './upgraded.ts';

const release = '7153cd828';
const recorded: RecordedExports = JSON.parse(
  brotliDecompressSync(readFileSync(new URL(`exports/${release}.json.br`, import.meta.url))).toString(),
);

test(`${release}: columns and keyed figures keep their place, and figures their definition`, async () => {
  assert.ok(recorded.files.length > 100);
  const snapshot = readSnapshot(fixture(`${release}-example.json.br`));
  const source = await openInThread(await releasedTables(snapshot));
  const breaks = layoutBreaks(recorded.definitions, resultDefinitions());
  await onInstance({ source, snapshot, folder: filesFolder() }, async (instance) => {
    for (const file of recorded.files) {
      const today = await layoutOf(await instance.get(file));
      const own = today ? layoutBreaks(file.layout, today) : ['is no longer a file'];
      breaks.push(...own.map((one) => `${file.path} ${one}`));
    }
  });
  assert.deepEqual(
    breaks.filter((one) => !isAllowedChange(release, one)),
    [],
  );
});

test('only an addition at the end of a list passes', () => {
  const layout = (keys: string, en = 'Jobs'): Layout =>
    jsonLayout({ figures: [...keys].map((key) => ({ key, definition: { en } })) });
  const passes = (today: Layout): boolean => layoutBreaks(layout('ab'), today).length === 0;
  assert.deepEqual(
    ['ab', 'abc', 'acb', 'ba', 'a'].filter((keys) => passes(layout(keys))),
    ['ab', 'abc'],
  );
  assert.equal(passes(layout('ab', 'Local jobs')), false);
});
