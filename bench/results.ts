// /programme against the actor list, on the example's office with labelled territories. Options: TERRITORIES (120), COMPANIES (200).

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type AppParts, contextOf, createApp } from '#app/app.ts';
import { loadExample } from '#app/example.ts';
import { present } from '#kit/base/result.ts';
import { nobody } from '#kit/context/viewer.ts';
import { openDatabase } from '#kit/db/database.ts';
import { maintain } from '#kit/db/pglite-maintenance.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { gatherAssets } from '#kit/http/assets.ts';
import { createLive } from '#kit/live/live.ts';
import { freezeDueYears } from '#network/members/years.actions.ts';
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
const companies = Number(process.env['COMPANIES'] ?? 200);
const year = new Date().getFullYear();
/** In milliseconds. */
const clock = { ahead: 0 };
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
    // A running site does this every minute.
    if (rank % 30 === 10) await maintain(world.source);
  }
  await freezeMemberBaselines(world.ctx);
  for (const rank of simulated.keys()) await report(rank, 1);
  await maintain(world.source);
  return report;
}

/** In milliseconds. The processor's time includes the database's thread. */
interface Timing {
  readonly elapsed: number;
  readonly processor: number;
}

function timingText({ elapsed, processor }: Timing): string {
  return `${elapsed.toFixed(0)} ms (processor: ${processor.toFixed(0)})`;
}

function medianTiming(timings: readonly Timing[]): Timing {
  return {
    elapsed: median(timings.map((one) => one.elapsed)),
    processor: median(timings.map((one) => one.processor)),
  };
}

async function measure(world: World, report: Awaited<ReturnType<typeof fill>>, say: Say): Promise<void> {
  const app = createApp(world.parts);
  const timed = async (path: string): Promise<Timing> => {
    const [started, used] = [performance.now(), process.cpuUsage()];
    const response = await app(new Request(`http://localhost${path}`));
    await response.arrayBuffer();
    if (response.status !== 200) throw new Error(`${path}: ${response.status}`);
    const { user, system } = process.cpuUsage(used);
    return { elapsed: performance.now() - started, processor: (user + system) / 1000 };
  };
  // The first page after a write also reloads what both use, so only that one counts. They take turns to be first.
  const compare = async (
    what: string,
    rounds: number,
    write: ((round: number) => Promise<unknown>) | null,
    query = '',
  ): Promise<void> => {
    const times = { '/acteurs': [] as Timing[], '/programme': [] as Timing[] };
    for (let round = 0; round < rounds; round += 1) {
      await write?.(round);
      const [first, second] =
        round % 2 ? (['/programme', '/acteurs'] as const) : (['/acteurs', '/programme'] as const);
      times[first].push(await timed(`${first}?n=${round}${first === '/programme' ? query : ''}`));
      await timed(`${second}?n=${round}${second === '/programme' ? query : ''}`);
    }
    const [list, results] = [medianTiming(times['/acteurs']), medianTiming(times['/programme'])];
    const ratio = (of: keyof Timing): string => (results[of] / list[of]).toFixed(2);
    say(
      `  ${what}, medians: /programme ${timingText(results)}, /acteurs ${timingText(list)}, ratio ${ratio('elapsed')} (processor: ${ratio('processor')}; target: 3)`,
    );
  };
  say(
    `  first read: /acteurs ${timingText(await timed('/acteurs'))}, then /programme ${timingText(await timed('/programme'))}`,
  );
  const file = programmeFileShape.parse(
    await (await app(new Request('http://localhost/programme.json'))).json(),
  );
  const complete = file.territories.filter(({ figures }) =>
    ['jobsSame', 'paid'].every((key) => figures.find((one) => one.key === key)?.value),
  );
  if (complete.length !== territories) throw new Error(`${complete.length} territories have jobs and money`);
  await compare('warm, drawn each time', 40, null);
  const writes: [string, (round: number) => Promise<unknown>][] = [
    ['a payment', (round) => grantTo(world, territories + round)],
    ['a commitment', (round) => addPledges(world, `t${round % territories}`, [pledge])],
    ['a changed directory', (round) => report(0, round + 2)],
  ];
  for (const [what, write] of writes) await compare(`first after ${what}`, 14, write);
  say(
    `  a territory: ${timingText(await timed('/programme/territoires/t1'))}; the PDF: ${timingText(await timed('/programme.pdf'))}`,
  );
  clock.ahead = Date.UTC(year + 1, 7) - Date.now();
  await freezeDueYears(world.ctx);
  await maintain(world.source);
  const final = `&annee=${year}`;
  say(`  a final year, first read: ${timingText(await timed(`/programme?${final}`))}`);
  for (const [what, write] of writes)
    await compare(`a final year, first after ${what}`, 14, (round) => write(round + 14), final);
}

export async function benchResults(say: Say): Promise<void> {
  say(
    `Results: ${territories} labelled territories, each with ${companies} companies, three commitments and an award`,
  );
  const folder = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  const source = await openPglite({ folder: join(folder, 'database'), template: await preparedArchive() });
  const parts: AppParts = {
    database: openDatabase(source),
    now: () => new Date(Date.now() + clock.ahead),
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
