// Time and peak memory of importing one department from the Sirene stock. Option: FILTER_ROWS (1000000).
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createWriteStream, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { createGzip } from 'node:zlib';
import {
  establishmentColumns,
  establishmentRow,
  keyed,
  siretOf,
  stockCsv,
  unitColumns,
  unitRow,
} from '../test/harness/stock-files.ts';

/**
 * `totem register import --department 38` on compressed national files, into the embedded database: peak memory of the whole
 * process. FILTER_ROWS is the size of each of the two files; one unit in 95 is in the department.
 */
export async function benchStockFilter(say: (line: string) => void): Promise<void> {
  const count = Number(process.env['FILTER_ROWS'] ?? 1_000_000);
  const folder = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  const path = (name: string) => join(folder, name);
  try {
    const unit = unitRow({ siren: '@', denominationUniteLegale: 'ATELIER @', nicSiegeUniteLegale: '00010' });
    await writeStock(path('units.csv.gz'), stockCsv(unitColumns, [unit]), count, (siren) => [siren, siren]);
    const place = establishmentRow({ siren: '@', nic: '@', siret: '@', codeCommuneEtablissement: '@' });
    await writeStock(path('places.csv.gz'), stockCsv(establishmentColumns, [place]), count, (siren, at) => {
      const siret = siretOf(siren, 1);
      return [siren, siret.slice(9), siret, `${String(1 + (at % 95)).padStart(2, '0')}185`];
    });
    writeFileSync(
      path('peak.mjs'),
      "process.on('exit', () => console.error('peak', process.resourceUsage().maxRSS));",
    );
    const created = peakOf(await totem(path('peak.mjs'), ['migrate', '--data', path('data')]));
    say(`creating the empty database beforehand: ${created} MiB at most`);
    const began = performance.now();
    const lines = await totem(path('peak.mjs'), [
      ...['register', 'import'],
      ...['--data', path('data'), '--published', '2026-11-01', '--department', '38', '--lang', 'en'],
      ...['--legal-units', path('units.csv.gz'), '--establishments', path('places.csv.gz')],
    ]);
    const seconds = (performance.now() - began) / 1000;
    for (const line of lines.filter((one) => one.includes('rows read'))) say(line.replace(`${folder}/`, ''));
    const progress = lines.filter((line) => line.endsWith('%')).length;
    say(
      `one department of ${count} units and ${count} establishments: ${seconds.toFixed(0)} s, ${peakOf(lines)} MiB at most, ${progress} lines of progress`,
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Writes the header of `model`, then its row `count` times, each `@` replaced by the next value. */
async function writeStock(
  path: string,
  model: string,
  count: number,
  valuesOf: (siren: string, at: number) => readonly string[],
): Promise<void> {
  const [header = '', row = ''] = model.split('\n');
  const between = `${row}\n`.split('@');
  // Spread over all nine-digit numbers: the worst case for the set of numbers found.
  const step = Math.floor(89_000_000 / count);
  function* pieces() {
    let text = `${header}\n`;
    for (let at = 0; at < count; at += 1) {
      text += String.raw({ raw: between }, ...valuesOf(keyed(String(10_000_000 + at * step)), at));
      if (text.length < 500_000) continue;
      yield text;
      text = '';
    }
    yield text;
  }
  await pipeline(pieces, createGzip({ level: 1 }), createWriteStream(path));
}

function peakOf(lines: readonly string[]): string {
  return (Math.max(...lines.map((line) => Number(/^peak (\d+)/.exec(line)?.[1] ?? 0))) / 1024).toFixed(0);
}

async function totem(preload: string, options: readonly string[]): Promise<string[]> {
  const program = fileURLToPath(new URL('../bin/totem.mjs', import.meta.url));
  const env = { ...process.env, DATABASE_URL: '' };
  const child = spawn(process.execPath, ['--import', pathToFileURL(preload).href, program, ...options], {
    env,
  });
  let said = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      said += text;
    });
  const [code] = await once(child, 'close');
  if (code !== 0) throw new Error(said);
  return said.split('\n');
}
