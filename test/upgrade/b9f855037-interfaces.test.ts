// What programs written for the latest release rely on: the API's writes, and the layout of the exports.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { brotliDecompressSync } from 'node:zlib';
import { filesFolder } from '../harness/files-folder.ts';
import { openInThread } from '../harness/test-database.ts';
import { losses } from './answers.ts';
import { ApiWriter, readApiWrites } from './api/writes.ts';
import { layoutBreaks, layoutOf, type RecordedExports, resultDefinitions } from './exports/layout.ts';
import { rewordedExports } from './exports/rewording.ts';
import { type Instance, onInstance } from './instance.ts';
import { fixture, readSnapshot } from './snapshot.ts';
import { releasedTables } from './upgraded.ts';

const release = 'b9f855037';

/** The differences for which CHANGELOG.md gives an upgrade step. */
const announced: readonly RegExp[] = [];

async function assertNoBreak(find: (instance: Instance) => Promise<string[]>): Promise<void> {
  const snapshot = readSnapshot(fixture(`${release}-example.json.br`));
  const source = await openInThread(await releasedTables(snapshot));
  await onInstance({ source, snapshot, folder: filesFolder() }, async (instance) => {
    const breaks = await find(instance);
    assert.deepEqual(
      breaks.filter((one) => !announced.some((change) => change.test(one))),
      [],
    );
  });
}

test('columns and keyed figures keep their place, figures their definition, and no file follows a page’s wording', () =>
  assertNoBreak(async (instance) => {
    const { files, definitions }: RecordedExports = JSON.parse(
      brotliDecompressSync(readFileSync(new URL(`exports/${release}.json.br`, import.meta.url))).toString(),
    );
    assert.ok(files.length > 100);
    const breaks = layoutBreaks(definitions, resultDefinitions());
    for (const file of files) {
      const today = await layoutOf(await instance.get(file));
      const own = today ? layoutBreaks(file.layout, today) : ['is no longer a file'];
      breaks.push(...own.map((one) => `${file.path} ${one}`));
    }
    return [...breaks, ...(await rewordedExports(instance, files))];
  }));

test('each write of the API has the same status and journal events, and its answer keeps its values', () =>
  assertNoBreak(async ({ world }) => {
    const writes = readApiWrites(release);
    assert.ok(writes.length > 30);
    const writer = await ApiWriter.on(world);
    const breaks: string[] = [];
    for (const write of writes) {
      const { status, events, answer } = await writer.send(write);
      const missing = write.events
        .filter((one) => !events.includes(one))
        .map((one) => `does not journal ${one}`);
      const own =
        status === write.status
          ? [...missing, ...losses(write.answer, answer)]
          : [`answers ${status}: ${JSON.stringify(answer).slice(0, 250)}`];
      breaks.push(...own.map((one) => `${write.method} /api/v1${write.path}: ${one}`));
    }
    return breaks;
  }));
