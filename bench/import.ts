// An import of companies on the embedded database, against their export. Option: ROWS (2000,20000).
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { importSizes } from './import-file.ts';
import { exportCompanies, importCompanies, publicPagesDuring, startTotem } from './import-totem.ts';
import { median } from './load.ts';
import { setUp } from './peer-totem.ts';

const seconds = (ms: number): string => `${(ms / 1000).toFixed(2)} s`;

/** A list of companies, from upload to done on the embedded database, against its export. Variable: ROWS. */
export async function benchImport(say: (line: string) => void): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-import-'));
  try {
    const empty = join(folder, 'empty');
    const first = await startTotem(process.execPath, empty);
    const cookie = await setUp(first).finally(first.stop);
    say(
      '| Rows | Import: to the columns + preview + done | Export | Import ÷ export (target: 10) | Public pages meanwhile | Slowest ÷ import |',
    );
    say('|---|---|---|---|---|---|');
    for (const count of importSizes) {
      const copy = join(folder, String(count));
      cpSync(empty, copy, { recursive: true });
      say(`| ${(await measure(copy, cookie, count)).join(' | ')} |`);
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measure(folder: string, cookie: string, count: number): Promise<string[]> {
  const program = await startTotem(process.execPath, folder);
  try {
    // The first pages after a start read the gazetteer.
    for (const path of ['/', '/acteurs']) await program.line.get(path);
    const { done: times, pages } = await publicPagesDuring(program, importCompanies(program, cookie, count));
    const exports: number[] = [];
    for (let round = 0; round < 3; round += 1) exports.push(await exportCompanies(program, cookie, count));
    const slowest = Math.max(...pages);
    return [
      String(count),
      `${seconds(times.total)}: ${[times.columns, times.preview, times.done].map(seconds).join(' + ')}`,
      seconds(median(exports)),
      (times.total / median(exports)).toFixed(1),
      `${pages.length} read; median ${seconds(median(pages))}, slowest ${seconds(slowest)}`,
      (slowest / times.total).toFixed(2),
    ];
  } finally {
    await program.stop();
  }
}
