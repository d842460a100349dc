// From the upload of real companies to the home page, on the embedded database, in turns with another installed checkout.
// Options: TOTEM_BENCH_BASELINE (that checkout), ROWS (2000), ROUNDS (3).
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { signedIn, startTotem } from './import-totem.ts';
import { median } from './load.ts';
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
  readonly times: Times[];
}

const count = Number(process.env['ROWS'] ?? 2000);
const rounds = Number(process.env['ROUNDS'] ?? 3);

export async function benchImportToHome(say: (line: string) => void): Promise<void> {
  const [baseline, rows] = [process.env['TOTEM_BENCH_BASELINE'], readRealRows()];
  if (!baseline) return say('import-to-home: name another installed checkout in TOTEM_BENCH_BASELINE');
  if (!rows) return say('import-to-home: skipped, ../shared/data/startup_lists is not here');
  const folder = mkdtempSync(join(tmpdir(), 'totem-import-'));
  try {
    const here = await emptySite(join(folder, 'here'));
    const before = await emptySite(join(folder, 'baseline'), baseline);
    for (let round = 0; round < rounds; round += 1)
      for (const side of round % 2 === 0 ? [before, here] : [here, before])
        side.times.push(await timeImport(side, rows));
    for (const kind of ['clock', 'processor'] as const) {
      const seconds = ({ times }: Side): number => median(times.map((one) => one[kind])) / 1000;
      const [now, then] = [seconds(here), seconds(before)];
      say(
        `${count} companies, upload to home page ÷ baseline, by the ${kind}: ${(now / then).toFixed(2)} (target: 0.8); ${now.toFixed(1)} s and ${then.toFixed(1)} s, medians of ${rounds}`,
      );
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function emptySite(empty: string, checkout?: string): Promise<Side> {
  const program = await startTotem(process.execPath, empty, {}, checkout);
  return { checkout, empty, cookie: await setUp(program).finally(program.stop), times: [] };
}

async function timeImport(
  { checkout, empty, cookie, times }: Side,
  rows: readonly string[][],
): Promise<Times> {
  const data = `${empty}-${times.length}`;
  cpSync(empty, data, { recursive: true });
  const program = await startTotem(process.execPath, data, {}, checkout);
  try {
    const lead = signedIn(program, cookie);
    await openPages(lead, ['/mon-espace', '/']);
    await untilIdle(program);
    const [began, used] = [performance.now(), processorMs(program)];
    await importRealRows(lead, rows, 0, count);
    await openPages(lead, ['/mon-espace', '/']);
    return { clock: performance.now() - began, processor: processorMs(program) - used };
  } finally {
    await program.stop();
  }
}
