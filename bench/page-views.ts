// What counting adds to a cached public page (target: under 5 %), in processor time and without a socket.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type AppParts, contextOf, createApp } from '#app/app.ts';
import { publicPages } from '#app/public-pages.ts';
import { assert } from '#kit/base/result.ts';
import { nobody } from '#kit/context/viewer.ts';
import { openDatabase } from '#kit/db/database.ts';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { gatherAssets } from '#kit/http/assets.ts';
import { createLive } from '#kit/live/live.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { viewsByMonth } from '#register/public.ts';
import { storeViews } from '#site/page-views/actions.ts';
import { memoryKeyFile } from '../test/harness/key-file.ts';
import { median, quantile } from './load.ts';

const rounds = 200;
const warmUpRounds = 30;
const readers = 16;
const requestsEach = 8;
const requestsPerRound = readers * requestsEach;

async function processorMicroseconds(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return user + system;
}

async function read(app: ReturnType<typeof createApp>, reader: number): Promise<void> {
  const headers = {
    'user-agent': `Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/${140 + reader}.0`,
    'accept-encoding': 'gzip',
    referer: 'http://localhost:3000/',
  };
  for (let done = 0; done < requestsEach; done += 1) {
    const response = await app(new Request('http://localhost:3000/acteurs', { headers }));
    assert(response.status === 200 && response.headers.has('etag'), 'the page comes from the cache');
    await response.arrayBuffer();
  }
}

/** A second side without counting shows the noise. The order turns at each round. */
async function compare(parts: AppParts, say: (line: string) => void): Promise<void> {
  const ctx = contextOf(parts, nobody);
  const uncounted = { ...parts, countView: (): void => {} };
  const sides = [uncounted, parts, uncounted].map((one) => ({ app: createApp(one), times: [] as number[] }));
  const batches: number[] = [];
  for (let round = 1; round <= warmUpRounds + rounds; round += 1) {
    for (const { app, times } of [...sides.slice(round % 3), ...sides.slice(0, round % 3)])
      times.push(
        await processorMicroseconds(() =>
          Promise.all(Array.from({ length: readers }, (_, reader) => read(app, reader))),
        ),
      );
    if (round % 10 === 0) batches.push(await processorMicroseconds(() => storeViews(publicPages, ctx)));
  }
  const stored = (await viewsByMonth(ctx)).reduce((sum, { fr }) => sum + (fr ?? 0), 0);
  assert(stored === (warmUpRounds + rounds) * requestsPerRound, 'every view is stored');
  const [base = [], counted = [], again = []] = sides.map(({ times }) => times.slice(warmUpRounds));
  for (const [name, times] of Object.entries({ counted, 'uncounted again': again })) {
    const ratios = times.map((time, round) => time / (base[round] ?? Number.NaN));
    const [low, middle, high] = [0.25, 0.5, 0.75].map((share) => quantile(ratios, share).toFixed(3));
    say(`page views, ${name} / uncounted: ${middle} (quartiles ${low}–${high}, ${rounds} rounds)`);
  }
  say(`page views, an uncounted request: ${(median(base) / requestsPerRound).toFixed(0)} µs`);
  say(`page views, a batch, written every 15 s: ${(median(batches) / 1000).toFixed(1)} ms`);
}

export async function benchPageViews(say: (line: string) => void): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  const source = await openPglite({ folder: join(folder, 'database'), template: null });
  await migrate(source, new Date());
  const parts: AppParts = {
    database: openDatabase(source),
    now: () => new Date(),
    files: createDiskStore(join(folder, 'files')),
    keyFile: memoryKeyFile(),
    live: createLive(),
    log: () => {},
    assets: gatherAssets(new URL('../src/app/client.ts', import.meta.url)),
    demo: false,
    example: false,
    publicUrl: 'http://localhost:3000',
  };
  try {
    await loadPeopleExample({
      ...contextOf(parts, nobody),
      author: { kind: 'system', id: 'example', mandateId: null },
    });
    await compare(parts, say);
  } finally {
    await parts.database.destroy();
    rmSync(folder, { recursive: true, force: true });
  }
}
