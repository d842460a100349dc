// What makes a territory's case, each as the first read after a write, for Lyon and for Paris, which has ten times its organisations.
// Then the memory that twenty slides take, with the options for 512 MB. Options: ROUNDS (3), ONLY (a pattern of rows).
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { completionPath } from '#register/actors/core/table-selection.rules.ts';
import { findingsPath } from '#register/public.ts';
import { sharedData } from '../test/harness/shared-data.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { type CaseSite, fillCase, fillTwentySlides } from './case-site.ts';
import { signedIn, startTotem } from './import-totem.ts';
import { median } from './load.ts';
import { type Program, untilIdle } from './peer-side.ts';
import { leadEmail, setUp } from './peer-totem.ts';
import { type RealList, readLists } from './real-lists-expected.ts';
import { peakDuring, smallHostOptions } from './small-host.ts';

type Say = (line: string) => void;

const files = ['df_french_tech.csv', 'funding-data.csv'];
const rounds = Number(process.env['ROUNDS'] ?? 3);
const only = new RegExp(process.env['ONLY'] ?? '');

function rowsOf({ dossier, report, receipt }: CaseSite): [string, string][] {
  const talk = `${dossier}/dossier/presentation`;
  return Object.entries({
    'Findings, for the team': findingsPath,
    'Findings, on the territory’s page': '/territoire',
    'List and map': '/acteurs',
    'List, API': '/api/v1/actors',
    'List, CSV': '/acteurs.csv',
    'Map, GeoJSON': '/acteurs/carte.geojson',
    Landscape: '/acteurs/paysage',
    'Landscape, PDF': '/acteurs/paysage.svg?format=pdf',
    'Landscape, PNG': '/acteurs/paysage.svg?format=png',
    'Landscape, CSV': '/acteurs/paysage.csv',
    Links: '/acteurs/graphe',
    'Links, API': '/api/v1/links',
    'Links, CSV': '/acteurs/graphe.csv',
    'Completing grid': completionPath,
    'Dossier, document': `${dossier}/dossier`,
    'Dossier, PDF': `${dossier}/dossier.pdf`,
    'Dossier, DOCX': `${dossier}/dossier.docx`,
    Talk: talk,
    'Talk, PDF': `${talk}.pdf`,
    'Talk, PPTX': `${talk}.pptx`,
    'Report of a period': report,
    'Report, PDF': `${report}/rapport.pdf`,
    'Report, DOCX': `${report}/rapport.docx`,
    'Press kit': '/territoire/presse',
    'Press kit, PDF': '/territoire/presse.pdf',
    'Dues receipt': receipt,
  }).filter(([name]) => only.test(name));
}

/** Median milliseconds, by row. */
async function timeRows(lead: Visitor, token: string, site: CaseSite): Promise<Map<string, number>> {
  const { action, fields } = (await lead.get('/acteurs/nouveau')).form('Enregistrer');
  const times = new Map<string, number[]>();
  for (let round = 0; round < rounds; round += 1)
    for (const [row, path] of rowsOf(site)) {
      const once = crypto.randomUUID();
      const body = { ...fields, once, name: once.slice(-12), kind: 'startup' };
      assert.equal((await lead.postExactly(action, body)).status, 303);
      const began = performance.now();
      const response = await lead.raw(
        path,
        path.startsWith('/api') ? { headers: { authorization: `Bearer ${token}` } } : {},
      );
      await response.arrayBuffer();
      assert.equal(response.status, 200, path);
      times.set(row, [...(times.get(row) ?? []), performance.now() - began]);
    }
  return new Map([...times].map(([row, all]) => [row, median(all)]));
}

async function measureSlides(
  program: Program,
  lead: Visitor,
  { dossier }: CaseSite,
  say: Say,
): Promise<void> {
  await untilIdle(program);
  const talk = `${dossier}/dossier/presentation`;
  const made: Buffer[] = [];
  const peak = await peakDuring(program, async () => {
    for (const ending of ['pptx', 'pdf']) made.push(await lead.download(`${talk}.${ending}`));
  });
  const parts = Object.keys(unzipSync(made[0] ?? assert.fail()));
  const count = (pattern: RegExp): number => parts.filter((name) => pattern.test(name)).length;
  assert.equal(count(/slides\/slide\d+\.xml$/), 20);
  const sizes = made.map(({ length }) => `${(length / 1e6).toFixed(1)} MB`).join(' and ');
  say(
    `Twenty slides with ${count(/media\/./)} photographs, as PPTX and PDF (${sizes}): peak ${peak} MB (target: 537)`,
  );
}

async function measureTerritory(
  perimeter: string,
  lists: readonly RealList[],
  sayPeak?: Say,
): Promise<CaseSite & { times: Map<string, number> }> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-case-'));
  let program = await startTotem(process.execPath, folder);
  try {
    const cookie = await setUp(program);
    const lead = signedIn(program, cookie);
    const site = await fillCase(lead, perimeter, lists);
    await untilIdle(program);
    const create = ['bin/totem.mjs', 'token', 'create', leadEmail, '--scope', 'read', '--data', folder];
    const token = execFileSync(process.execPath, create, { env: {}, encoding: 'utf8' }).trim();
    const times = await timeRows(lead, token, site);
    if (sayPeak) {
      await fillTwentySlides(lead, site.dossier);
      await program.stop();
      program = await startTotem(process.execPath, folder, { NODE_OPTIONS: smallHostOptions.join(' ') });
      await measureSlides(program, signedIn(program, cookie), site, sayPeak);
    }
    return { ...site, times };
  } finally {
    await program.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

export async function benchCase(say: Say): Promise<void> {
  const data = process.platform === 'linux' && sharedData('startup_lists');
  if (!data) return say('case: needs Linux and ../shared/data/startup_lists');
  const lists = readLists(data).filter(({ file }) => files.includes(file));
  const usual = await measureTerritory('200046977', lists, say);
  const large = await measureTerritory('75056', lists);
  say(
    `\n| After a write, median of ${rounds} | ${usual.organisations} organisations | ${large.organisations} | Ratio |\n${'|---'.repeat(4)}|`,
  );
  for (const [row, ms] of usual.times) {
    const more = large.times.get(row) ?? Number.NaN;
    say(`| ${row} | ${ms.toFixed(0)} ms | ${more.toFixed(0)} ms | ${(more / ms).toFixed(1)} |`);
  }
}
