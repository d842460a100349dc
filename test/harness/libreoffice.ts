import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** Writer alone also provides `soffice`, and its failed conversions exit with 0. Only Calc makes a spreadsheet of a CSV file. */
function hasCalc(): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'totem-calc-'));
  try {
    writeFileSync(join(folder, 'probe.csv'), 'a,b\n1,2\n');
    const profile = `-env:UserInstallation=${pathToFileURL(join(folder, 'profile'))}`;
    spawnSync('soffice', [profile, '--headless', '--convert-to', 'fods', 'probe.csv'], {
      cwd: folder,
      stdio: 'ignore',
      timeout: 180_000,
    });
    const converted = join(folder, 'probe.fods');
    return existsSync(converted) && readFileSync(converted, 'utf8').includes('<office:spreadsheet');
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The `skip` option of a test that opens a workbook or a CSV file in LibreOffice. */
export const withoutCalc: string | false = !hasCalc() && 'LibreOffice Calc is not installed';
