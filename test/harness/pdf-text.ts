import { execFileSync, spawnSync } from 'node:child_process';

/** The `skip` option of a test that reads a PDF's text. */
export const withoutPdftotext = spawnSync('pdftotext', ['-v']).error ? 'pdftotext is not here' : false;

/** The text of a PDF in reading order, spaces folded. */
export function pdfText(input: Uint8Array): string {
  return execFileSync('pdftotext', ['-raw', '-', '-'], { input }).toString().replace(/\s+/g, ' ');
}
