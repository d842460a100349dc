import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { brotliDecompressSync } from 'node:zlib';
import { filesFolder } from '../../harness/files-folder.ts';
import { openInThread } from '../../harness/test-database.ts';
import { isAllowedChange } from '../requests/allowed-changes.ts';
import { onInstance } from '../requests/instance.ts';
import { fixture, readSnapshot } from '../snapshot.ts';
import { releasedTables } from '../upgraded.ts';
import { layoutBreaks, layoutOf, type RecordedExports, resultDefinitions } from './layout.ts';

/** Declares the test of one release's exports. */
export function testExports(release: string): void {
  const recorded: RecordedExports = JSON.parse(
    brotliDecompressSync(readFileSync(new URL(`${release}.json.br`, import.meta.url))).toString(),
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
}
