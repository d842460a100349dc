// The memory that twenty slides take, with the options for 512 MB, beside Lyon's organisations.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { sharedData } from '../test/harness/shared-data.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { fillCase, fillTwentySlides } from './case-site.ts';
import { signedIn, startTotem } from './import-totem.ts';
import { type Program, untilIdle } from './peer-side.ts';
import { setUp } from './peer-totem.ts';
import { readLists } from './real-lists-expected.ts';
import { peakDuring, smallHostOptions } from './small-host.ts';

type Say = (line: string) => void;

const files = ['df_french_tech.csv', 'funding-data.csv'];

async function measureSlides(program: Program, lead: Visitor, dossier: string, say: Say): Promise<void> {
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

export async function benchCase(say: Say): Promise<void> {
  const data = process.platform === 'linux' && sharedData('startup_lists');
  if (!data) return say('case: needs Linux and ../shared/data/startup_lists');
  const lists = readLists(data).filter(({ file }) => files.includes(file));
  const folder = mkdtempSync(join(tmpdir(), 'totem-case-'));
  let program = await startTotem(process.execPath, folder);
  try {
    const cookie = await setUp(program);
    const lead = signedIn(program, cookie);
    const dossier = await fillCase(lead, '200046977', lists);
    await fillTwentySlides(lead, dossier);
    await program.stop();
    program = await startTotem(process.execPath, folder, { NODE_OPTIONS: smallHostOptions.join(' ') });
    await measureSlides(program, signedIn(program, cookie), dossier, say);
  } finally {
    await program.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}
