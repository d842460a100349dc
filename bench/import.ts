// Imports of companies on the embedded database: a long list against its export, then a short one into that directory against an empty one.
// Options: ROWS (2000,20000), TOTEM_BENCH_BASELINE (another installed checkout to measure too), VISITOR=1 (public pages are read meanwhile).
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { importSizes } from './import-file.ts';
import { exportCompanies, importCompanies, publicPagesDuring, startTotem } from './import-totem.ts';
import { median } from './load.ts';
import { type Program, processorMs, untilIdle } from './peer-side.ts';
import { setUp } from './peer-totem.ts';

const shortRows = 100;
const hasVisitor = Boolean(process.env['VISITOR']);
const seconds = (ms: number): string => `${(ms / 1000).toFixed(2)} s`;

type Say = (line: string) => void;

export async function benchImport(say: Say): Promise<void> {
  if (process.platform !== 'linux') return say('import: measured on Linux only');
  const folder = mkdtempSync(join(tmpdir(), 'totem-import-'));
  const baseline = process.env['TOTEM_BENCH_BASELINE'];
  try {
    await measureCheckout((line) => say(`checkout: ${line}`), join(folder, 'checkout'));
    if (baseline)
      await measureCheckout((line) => say(`baseline: ${line}`), join(folder, 'baseline'), baseline);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measureCheckout(say: Say, folder: string, checkout?: string): Promise<void> {
  const started = async <Done>(data: string, work: (program: Program) => Promise<Done>): Promise<Done> => {
    const program = await startTotem(process.execPath, join(folder, data), {}, checkout);
    return work(program).finally(program.stop);
  };
  const cookie = await started('empty', setUp);
  for (const count of importSizes)
    cpSync(join(folder, 'empty'), join(folder, String(count)), { recursive: true });
  // No long list has these companies.
  const short = (program: Program): Promise<number[]> =>
    shortImports(program, cookie, Math.max(...importSizes));
  const intoEmpty = await started('empty', short);
  for (const count of importSizes) {
    await started(String(count), (program) => longImport(say, program, cookie, count));
    const intoFull = await started(String(count), short);
    for (const [at, name] of ['first after a start', 'next, half of them known'].entries()) {
      const [full = 0, empty = 0] = [intoFull[at], intoEmpty[at]];
      say(
        `${shortRows} rows into ${count} ÷ into none (${name}): ${(full / empty).toFixed(1)} (target: 3); processor ${seconds(full)} and ${seconds(empty)}`,
      );
    }
  }
}

/** The first pages after a start read the gazetteer. */
async function openSite(program: Program): Promise<void> {
  for (const path of ['/', '/acteurs']) await program.line.get(path);
  await untilIdle(program);
}

/** The processor time of two imports, from upload to done. The second repeats half of the first. */
async function shortImports(program: Program, cookie: string, firstRank: number): Promise<number[]> {
  await openSite(program);
  const times: number[] = [];
  for (const rank of [firstRank, firstRank + shortRows / 2]) {
    const before = processorMs(program);
    await importCompanies(program, cookie, shortRows, rank);
    times.push(processorMs(program) - before);
  }
  return times;
}

async function longImport(say: Say, program: Program, cookie: string, count: number): Promise<void> {
  await openSite(program);
  const importing = importCompanies(program, cookie, count);
  const { pages } = hasVisitor ? await publicPagesDuring(program, importing) : { pages: [] };
  const { total, columns, preview, done } = await importing;
  await untilIdle(program);
  const exports: number[] = [];
  for (let round = 0; round < 3; round += 1) exports.push(await exportCompanies(program, cookie, count));
  const steps = `columns ${seconds(columns)}, preview ${seconds(preview)}, writing ${seconds(done)}`;
  say(
    `import of ${count} ÷ their export: ${(total / median(exports)).toFixed(1)}; ${seconds(total)} (${steps}) and ${seconds(median(exports))}`,
  );
  if (hasVisitor)
    say(
      `${pages.length} public pages meanwhile: median ${seconds(median(pages))}, slowest ${seconds(Math.max(...pages))}`,
    );
}
