import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readVersion, rowVersion } from './version.rules.ts';

test('a row has the version that release d53429cc exported for it', () => {
  const fields = ['name', 'domains', 'website'].map((key) => ({
    key,
    read: (one) => one.values[key] ?? null,
  }));
  const actors = [
    { slug: 'thau-aqua', values: { name: ' Thau  Aqua ', domains: ['health', 'energy'] } },
    { slug: 'brassik', values: { name: 'Brassik é' } },
  ];
  const versions = actors.map((actor) => rowVersion(actor, fields));
  assert.deepEqual(versions, ['vsrs9bvng4obo26uj65j9nspp1s30l9', 'vsrs9v26llqbo26aias3insppaias3i']);
  const { held } = readVersion('thau-aqua', versions[0]);
  assert.deepEqual(
    [held('name', 'Thau Aqua'), held('name', 'Thau'), held('website', null)],
    [true, false, true],
  );
});
