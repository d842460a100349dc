// An office that reads simulated territories on loopback, on the embedded database. Options: TERRITORIES (120), COMPANIES (2000).
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { type AppParts, contextOf, createApp } from '#app/app.ts';
import { nobody } from '#kit/context/viewer.ts';
import { openDatabase } from '#kit/db/database.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { gatherAssets } from '#kit/http/assets.ts';
import { createLive } from '#kit/live/live.ts';
import { addMember } from '#network/members/actions.ts';
import { activeMembers } from '#network/members/queries.ts';
import { refreshMembers } from '#network/members/refresh.actions.ts';
import type { Entry } from '#network/model/summary.rules.ts';
import { company, SimulatedTerritory, startSite } from '../test/harness/network-site.ts';
import { preparedArchive } from '../test/harness/test-database.ts';
import { median } from './load.ts';
import { fillActors } from './many-actors.ts';

type Say = (line: string) => void;

const territories = Number(process.env['TERRITORIES'] ?? 120);
const companies = Number(process.env['COMPANIES'] ?? 2000);
const year = new Date().getFullYear() - 1;
const rounds = 30;

/** One company in fifty is also in the next territory, and one in ten has no SIREN. */
function entriesOf(rank: number): Entry[] {
  return Array.from({ length: companies }, (_, at) => {
    const number = at % 100 === 1 ? ((rank + 1) % territories) * companies + at - 1 : rank * companies + at;
    return company(`Entreprise ${number}`, {
      siren: at % 10 === 5 ? null : String(100_000_000 + number),
      commune: `Commune ${rank}`,
      sectors: ['health'],
      jobs: { [year - 1]: at % 40, [year]: at % 50 },
      raised: at % 20 === 0 ? { [year]: 150_000_000 } : {},
    });
  });
}

/** What is still in use after a collection, in MB. The database's worker is not in it. */
function liveMemory(): number {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc')();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return (heapUsed + arrayBuffers) / 1e6;
}

async function measureReadings(parts: AppParts, say: Say): Promise<void> {
  const ctx = contextOf(parts, nobody);
  const files = new Map<string, Uint8Array>();
  const site = await startSite(() => files);
  const simulated = Array.from(
    { length: territories },
    (_, rank) => new SimulatedTerritory(`Territoire ${rank}`, [], String(21 + (rank % 75))),
  );
  const publish = (territory: SimulatedTerritory, rank: number, entries: Entry[]): void => {
    territory.entries = entries;
    territory.select(entries.slice(0, 20).map((one) => one.slug));
    for (const [path, text] of territory.files())
      files.set(`/territoires/t${rank}${path}`, Buffer.from(text));
    territory.entries = [];
  };
  for (const [rank, territory] of simulated.entries()) {
    publish(territory, rank, []);
    await addMember(ctx, parts, { url: `${site.url}/territoires/t${rank}`, labelSlug: null, once: null });
  }
  const read = async (what: string): Promise<void> => {
    const members = await activeMembers(ctx);
    const [before, started] = [liveMemory(), performance.now()];
    let [peak, writes] = [before, 0];
    const afterWrite = (): void => {
      if (writes++ % 4 === 0) peak = Math.max(peak, liveMemory());
    };
    site.requests.length = 0;
    const outcomes = await refreshMembers({ ...ctx, afterWrite }, parts, members);
    const results = [...Map.groupBy(outcomes, (one) => one.result)].map(
      ([result, all]) => `${all.length} ${result}`,
    );
    const seconds = ((performance.now() - started) / 1000).toFixed(1);
    say(
      `  ${what}: ${results.join(', ')}; ${site.requests.length} requests, ${seconds} s; at most ${(peak - before).toFixed(0)} MB more in use`,
    );
  };
  const few = Math.ceil(territories / 5);
  for (const [rank, territory] of simulated.slice(0, few).entries())
    publish(territory, rank, entriesOf(rank));
  await read(`${few} changed`);
  for (const [rank, territory] of simulated.entries()) publish(territory, rank, entriesOf(rank).reverse());
  await read(`${territories} changed`);
  await read('none changed');
  site.close();
}

async function measurePages(parts: AppParts, say: Say): Promise<void> {
  const app = createApp(parts);
  const timed = async (path: string): Promise<number> => {
    const started = performance.now();
    const response = await app(new Request(`http://localhost${path}`));
    await response.arrayBuffer();
    if (response.status !== 200) throw new Error(`${path}: ${response.status}`);
    return performance.now() - started;
  };
  await timed('/acteurs');
  say(`  first /reseau after a reading: ${(await timed('/reseau')).toFixed(0)} ms`);
  for (const isKept of [false, true]) {
    const times = { '/acteurs': [] as number[], '/reseau': [] as number[] };
    for (let round = -5; round < rounds; round += 1)
      for (const [path, list] of Object.entries(times)) {
        const time = await timed(isKept ? path : `${path}?n=${round}`);
        if (round >= 0) list.push(time);
      }
    const [list, network] = [median(times['/acteurs']), median(times['/reseau'])];
    say(
      `  ${isKept ? 'from the page cache' : 'drawn each time'}, medians: /reseau ${network.toFixed(1)} ms, /acteurs ${list.toFixed(1)} ms, ratio ${(network / list).toFixed(2)} (target: 3)`,
    );
  }
  say(
    `  the first search, which builds the index: ${(await timed('/reseau?q=entreprise+123')).toFixed(0)} ms`,
  );
  say(`  a search: ${(await timed('/reseau?q=entreprise+1234')).toFixed(0)} ms`);
}

export async function benchNetwork(say: Say): Promise<void> {
  say(`Network: ${territories} territories of ${companies} companies; the actor list has ${companies}`);
  const folder = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  const source = await openPglite({ folder: join(folder, 'database'), template: await preparedArchive() });
  const database = openDatabase(source);
  await fillActors(database, companies);
  const parts: AppParts = {
    database,
    now: () => new Date(),
    files: createDiskStore(join(folder, 'files')),
    live: createLive(),
    log: () => {},
    assets: gatherAssets(new URL('../src/app/client.ts', import.meta.url)),
    demo: false,
    example: false,
    publicUrl: 'http://localhost',
    networkAllow: ['loopback'],
  };
  await measureReadings(parts, say);
  await measurePages(parts, say);
  await source.close();
  rmSync(folder, { recursive: true, force: true });
}
