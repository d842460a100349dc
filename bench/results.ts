// /programme against the actor list, on the example's office with labelled territories. Options: TERRITORIES (120), COMPANIES (2000).
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type AppParts, contextOf, createApp } from '#app/app.ts';
import { loadExample } from '#app/example.ts';
import { present } from '#kit/base/result.ts';
import { nobody } from '#kit/context/viewer.ts';
import { openDatabase } from '#kit/db/database.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { gatherAssets } from '#kit/http/assets.ts';
import { createLive } from '#kit/live/live.ts';
import type { Entry } from '#network/model/summary.rules.ts';
import { freezeMemberBaselines } from '#network/progress/actions.ts';
import { programmeFileShape } from '#results/public.ts';
import { company, order, SimulatedTerritory, startSite } from '../test/harness/network-site.ts';
import { addPledges, giveLabel, openFunds, payGrant, sirenOfCompany } from '../test/harness/results-steps.ts';
import { preparedArchive } from '../test/harness/test-database.ts';
import type { World } from '../test/harness/world.ts';
import { median } from './load.ts';
import { addActors } from './many-actors.ts';

type Say = (line: string) => void;

const territories = Number(process.env['TERRITORIES'] ?? 120);
const companies = Number(process.env['COMPANIES'] ?? 2000);
const year = new Date().getFullYear();
const pledge = { wording: 'Financer l’animation', kind: 'cash', euros: 100_000, due: `${year}` } as const;

/** The first company has an award. One in a hundred is also in the next territory. */
function entriesOf(rank: number, hired: number): Entry[] {
  return Array.from({ length: companies }, (_, at) => {
    const number = at % 100 === 2 ? ((rank + 1) % territories) * companies + at - 1 : rank * companies + at;
    return company(`Entreprise ${number}`, {
      siren: at === 0 ? sirenOfCompany(100 + rank) : String(100_000_000 + number),
      jobs: { [year - 1]: at % 40, ...(hired > 0 && { [year]: (at % 40) + hired }) },
    });
  });
}

function grantTo(world: World, rank: number): Promise<string> {
  return payGrant(world, {
    company: 100 + rank,
    axis: 'acceleration',
    tranches: [50_000, 20_000],
    reported: { startups: '5' },
  });
}

/** Labels the territories. Answers the function that has one of them report new headcounts. */
async function fill(
  world: World,
  url: string,
  files: Map<string, string>,
): Promise<(rank: number, hired: number) => Promise<unknown>> {
  const simulated = Array.from(
    { length: territories },
    (_, rank) => new SimulatedTerritory(`Territoire ${rank}`, [], String(21 + (rank % 75))),
  );
  const publish = (rank: number, hired: number): string => {
    const territory = present(simulated[rank], 'it is one of them');
    territory.entries = entriesOf(rank, hired);
    files.clear();
    for (const [path, text] of territory.files()) files.set(`/territoires/t${rank}${path}`, text);
    territory.entries = [];
    return `${url}/territoires/t${rank}`;
  };
  const report = (rank: number, hired: number): Promise<unknown> =>
    order(world, 'refresh', publish(rank, hired));
  await openFunds(world);
  for (const rank of simulated.keys()) {
    await giveLabel(world, `t${rank}`);
    const target = {
      wording: 'Créer des emplois',
      kind: 'result',
      jobs: companies * 25,
      due: `${year + 3}`,
    } as const;
    await addPledges(world, `t${rank}`, [{ ...pledge, keptOn: `${year}` }, pledge, target]);
    await order(world, 'add', publish(rank, 0), { label: `t${rank}` });
    await grantTo(world, rank);
  }
  await freezeMemberBaselines(world.ctx);
  for (const rank of simulated.keys()) await report(rank, 1);
  return report;
}

async function measure(world: World, report: Awaited<ReturnType<typeof fill>>, say: Say): Promise<void> {
  const app = createApp(world.parts);
  const timed = async (path: string): Promise<number> => {
    const started = performance.now();
    const response = await app(new Request(`http://localhost${path}`));
    await response.arrayBuffer();
    if (response.status !== 200) throw new Error(`${path}: ${response.status}`);
    return performance.now() - started;
  };
  // The pages take turns to come first, since the first after a write also reloads what both use.
  const compare = async (
    what: string,
    rounds: number,
    write: ((round: number) => Promise<unknown>) | null,
  ): Promise<void> => {
    const times = { '/acteurs': [] as number[], '/programme': [] as number[] };
    for (let round = 0; round < rounds; round += 1) {
      await write?.(round);
      const pages = Object.entries(times);
      for (const [path, list] of round % 2 ? pages.reverse() : pages)
        list.push(await timed(`${path}?n=${round}`));
    }
    const [list, results] = [median(times['/acteurs']), median(times['/programme'])];
    say(
      `  ${what}, medians: /programme ${results.toFixed(1)} ms, /acteurs ${list.toFixed(1)} ms, ratio ${(results / list).toFixed(2)} (target: 3)`,
    );
  };
  say(
    `  first after a start: /acteurs ${(await timed('/acteurs')).toFixed(0)} ms, /programme ${(await timed('/programme')).toFixed(0)} ms`,
  );
  const file = programmeFileShape.parse(
    await (await app(new Request('http://localhost/programme.json'))).json(),
  );
  const complete = file.territories.filter(({ figures }) =>
    ['jobsSame', 'paid'].every((key) => figures.find((one) => one.key === key)?.value),
  );
  if (complete.length !== territories) throw new Error(`${complete.length} territories have jobs and money`);
  await compare('warm, drawn each time', 40, null);
  await compare('first after a payment', 8, (round) => grantTo(world, territories + round));
  await compare('first after a commitment', 8, (round) =>
    addPledges(world, `t${round % territories}`, [pledge]),
  );
  await compare('first after a changed directory', 8, (round) => report(0, round + 2));
  say(
    `  a territory: ${(await timed('/programme/territoires/t1')).toFixed(0)} ms; the PDF: ${(await timed('/programme.pdf')).toFixed(0)} ms`,
  );
}

export async function benchResults(say: Say): Promise<void> {
  say(
    `Results: ${territories} labelled territories, each with ${companies} companies, three commitments and an award`,
  );
  const folder = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  const source = await openPglite({ folder: join(folder, 'database'), template: await preparedArchive() });
  const parts: AppParts = {
    database: openDatabase(source),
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
  // The steps that fill it use no visitor and no clock.
  const world = { parts, source, ctx: contextOf(parts, nobody) } as World;
  await loadExample(world.ctx, () => {});
  await addActors(parts.database, 0, companies);
  const files = new Map<string, string>();
  const site = await startSite(() => files);
  await measure(world, await fill(world, site.url, files), say);
  site.close();
  await source.close();
  rmSync(folder, { recursive: true, force: true });
}
