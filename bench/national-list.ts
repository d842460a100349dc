// A national list of 3,600 rows from its upload to Lyon's findings, then the team's dossier pages after a write. Processor time,
// embedded, in turns with TOTEM_BENCH_BASELINE (another installed checkout). Option: ROUNDS (3).
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findingsPath } from '#register/public.ts';
import { writeAnswer } from '../test/harness/dossier-steps.ts';
import { beginImport } from '../test/harness/import-steps.ts';
import { sharedData } from '../test/harness/shared-data.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { writeDossier } from './case-site.ts';
import { signedIn, startTotem } from './import-totem.ts';
import { inTurns, median } from './load.ts';
import { processorMs, untilIdle } from './peer-side.ts';
import { setUp } from './peer-totem.ts';
import { openPages } from './real-companies.ts';
import { importList } from './real-lists.ts';
import { type RealList, readLists } from './real-lists-expected.ts';

const rounds = Number(process.env['ROUNDS'] ?? 3);
const lyon = '200046977';
const dossierPages = { Dossier: 'dossier', Check: 'dossier/verification', Filing: 'externe/depot' };
const writes = { 'a saved answer': saveAnswer, 'a new company': addCompany };
/** Linux counts processor time in hundredths of a second, so a page's time is a mean. */
const readsByPage = 5;

export async function benchNationalList(say: (line: string) => void): Promise<void> {
  const baseline = process.env['TOTEM_BENCH_BASELINE'];
  const data = process.platform === 'linux' && sharedData('startup_lists');
  if (!baseline || !data)
    return say('national-list: needs Linux, TOTEM_BENCH_BASELINE and ../shared/data/startup_lists');
  const list = readLists(data).find(({ file }) => file === 'df_french_tech.csv') ?? assert.fail();
  const sides = await inTurns([undefined, baseline], rounds, (checkout) => timeSide(checkout, list));
  say(`| Processor time, median of ${rounds} | This checkout | Baseline | Ratio |\n${'|---'.repeat(4)}|`);
  for (const row of sides[0]?.[0]?.keys() ?? []) {
    const [now = 0, before = 0] = sides.map((all) => median(all.map((times) => times.get(row) ?? 0)));
    say(`| ${row} | ${now.toFixed(0)} ms | ${before.toFixed(0)} ms | ${(now / before).toFixed(2)} |`);
  }
}

async function timeSide(checkout: string | undefined, list: RealList): Promise<Map<string, number>> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-national-list-'));
  const program = await startTotem(process.execPath, folder, {}, checkout);
  const times = new Map<string, number>();
  const time = async (row: string, count: number, work: () => Promise<void>): Promise<void> => {
    const before = processorMs(program);
    await work();
    times.set(row, (times.get(row) ?? 0) + (processorMs(program) - before) / count);
  };
  try {
    const lead = signedIn(program, await setUp(program));
    await lead.post('/territoire/perimetre/modifier', { perimeter: lyon });
    await untilIdle(program);
    await time('From the upload to the findings', 1, async () => {
      await importList(lead, list, () => beginImport(lead, list.text, { name: list.file }));
      await openPages(lead, [findingsPath]);
    });
    const dossier = await writeDossier(lead);
    await untilIdle(program);
    await openPages(lead, [`${dossier}/${dossierPages.Check}`]);
    for (let read = 0; read < readsByPage; read += 1)
      for (const [after, write] of Object.entries(writes))
        for (const [name, path] of Object.entries(dossierPages)) {
          await write(lead, dossier);
          await time(`${name}, after ${after}`, readsByPage, () => openPages(lead, [`${dossier}/${path}`]));
        }
    return times;
  } finally {
    await program.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

function saveAnswer(lead: Visitor, dossier: string): Promise<void> {
  return writeAnswer(lead, dossier, 'budget', `${crypto.randomUUID()}\n\n![](block:chart-creations)`);
}

async function addCompany(lead: Visitor): Promise<void> {
  const { action, fields } = (await lead.get('/acteurs/nouveau')).form('Enregistrer');
  const body = { ...fields, name: crypto.randomUUID().slice(-12), kind: 'startup' };
  assert.equal((await lead.postExactly(action, body)).status, 303);
}
