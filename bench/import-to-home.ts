// From the upload of companies to the home page, on the embedded database, in turns with another installed checkout.
// The rows are real as far as the list goes. Longer files are generated, and have a public source.
// Options: TOTEM_BENCH_BASELINE (that checkout), TOTEM_BENCH_NODE, ROWS (2000,5000,20000), ROUNDS (3).
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beginImport, checkColumns, confirmImport } from '../test/harness/import-steps.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { companiesFile } from './import-file.ts';
import { signedIn, startTotem } from './import-totem.ts';
import { inTurns, median } from './load.ts';
import { processorMs, untilIdle } from './peer-side.ts';
import { setUp } from './peer-totem.ts';
import { importRealRows, openPages, readRealRows } from './real-companies.ts';

interface Times {
  readonly clock: number;
  readonly processor: number;
}

interface Side {
  readonly checkout: string | undefined;
  readonly empty: string;
  readonly cookie: string;
}

type Importer = (lead: Visitor) => Promise<void>;

const node = process.env['TOTEM_BENCH_NODE'] ?? process.execPath;
const counts = (process.env['ROWS'] ?? '2000,5000,20000').split(',').map(Number);
const rounds = Number(process.env['ROUNDS'] ?? 3);

export async function benchImportToHome(say: (line: string) => void): Promise<void> {
  const [baseline, rows] = [process.env['TOTEM_BENCH_BASELINE'], readRealRows()];
  if (!baseline) return say('import-to-home: name another installed checkout in TOTEM_BENCH_BASELINE');
  if (!rows) return say('import-to-home: skipped, ../shared/data/startup_lists is not here');
  const folder = mkdtempSync(join(tmpdir(), 'totem-import-'));
  try {
    const here = await emptySite(join(folder, 'here'));
    const before = await emptySite(join(folder, 'baseline'), baseline);
    for (const count of counts) {
      const isReal = count < rows.length;
      const work: Importer = isReal ? (lead) => importRealRows(lead, rows, 0, count) : generatedImport(count);
      const times = await inTurns([here, before], rounds, (side) => timeImport(side, work));
      for (const kind of ['clock', 'processor'] as const) {
        const [now = 0, then = 0] = times.map((all) => median(all.map((one) => one[kind])) / 1000);
        say(
          `${count} ${isReal ? 'real' : 'generated'} companies, upload to home page ÷ baseline, by the ${kind}: ${(now / then).toFixed(2)} (target: 0.8); ${now.toFixed(1)} s and ${then.toFixed(1)} s, medians of ${rounds}`,
        );
      }
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function generatedImport(count: number): Importer {
  const file = companiesFile(count, 'Totem');
  return async (lead) => {
    const done = await confirmImport(lead, await checkColumns(lead, await beginImport(lead, file)));
    assert.ok(done.root.querySelector('form[action$="/annulation"]'), done.text.slice(0, 2_000));
  };
}

async function emptySite(empty: string, checkout?: string): Promise<Side> {
  const program = await startTotem(node, empty, {}, checkout);
  return { checkout, empty, cookie: await setUp(program).finally(program.stop) };
}

async function timeImport({ checkout, empty, cookie }: Side, work: Importer): Promise<Times> {
  const data = `${empty}-filled`;
  cpSync(empty, data, { recursive: true });
  const program = await startTotem(node, data, {}, checkout);
  try {
    const lead = signedIn(program, cookie);
    await openPages(lead, ['/mon-espace', '/']);
    await untilIdle(program);
    const [began, used] = [performance.now(), processorMs(program)];
    await work(lead);
    await openPages(lead, ['/mon-espace', '/']);
    return { clock: performance.now() - began, processor: processorMs(program) - used };
  } finally {
    await program.stop();
    rmSync(data, { recursive: true });
  }
}
