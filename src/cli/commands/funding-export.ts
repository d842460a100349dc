import { fundingWords } from '#funding/core/messages.ts';
import { exportAddress, exportFormats, exportsPath, isYear } from '#funding/exports/files.rules.ts';
import { exportRefusals } from '#funding/exports/messages.ts';
import { type Standing, standings } from '#funding/model/envelope.rules.ts';
import type { Options } from '../command-options.ts';
import { type ExitCode, fail, type Io } from '../io.ts';
import { commandWords } from '../messages.ts';
import type { Reader } from './export-open-data.ts';

/** `totem funding export`: one file on standard output, byte for byte what the site serves. */
export async function fundingExport(
  io: Io,
  call: Options<'funding export'>,
  open: () => Promise<Reader>,
): Promise<ExitCode> {
  const { year, all } = call;
  const format = exportFormats.find((one) => one === call.format);
  const asked = standings.find((one) => one === call.books);
  const faults = [
    !format && `--format ${call.format ?? '?'} (${exportFormats.join('|')})`,
    call.books !== null && !asked && `--books ${call.books} (${standings.join('|')})`,
    year !== null && !isYear(year) && `--year ${year}`,
    all && format !== 'scdl-subventions' && '--all (--format scdl-subventions)',
    call.out !== null && `--out (> ${call.out})`,
  ].filter(Boolean);
  if (!format || faults.length > 0)
    return fail(io, 2, 'BAD_OPTIONS', commandWords.badOptions[io.lang](faults.join(', ')));
  const site = await open();
  try {
    const standing = asked ?? (await defaultBooks(site));
    const address = exportAddress(format, { standing, year, all });
    const response = await site.get(address);
    if (response.status === 404)
      return fail(io, 3, 'NOTHING_TO_EXPORT', exportRefusals.NOTHING_TO_EXPORT[io.lang]);
    if (!response.ok) throw new Error(`${address}: ${response.status}`);
    if (standing === 'rehearsal') io.err(fundingWords.rehearsal[io.lang]);
    for await (const text of response.body?.pipeThrough(new TextDecoderStream()) ?? []) io.write(text);
    return 0;
  } finally {
    await site.close();
  }
}

async function defaultBooks(site: Reader): Promise<Standing> {
  const response = await site.get(`${exportsPath}.json`);
  if (!response.ok) throw new Error(`${exportsPath}.json: ${response.status}`);
  return ((await response.json()) as { defaultBooks: Standing }).defaultBooks;
}
