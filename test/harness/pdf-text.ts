import { execFileSync, spawnSync } from 'node:child_process';
import { canCheck } from '../current-test.ts';
import { MissingProgram } from '../programs.ts';

/** The `skip` option of a test that reads a PDF's text. */
export const withoutPdftotext = spawnSync('pdftotext', ['-v']).error ? 'pdftotext is not here' : false;

/** For a test that checks other things too: without the program it goes on, and is counted as skipped. */
export function canReadPdf(): boolean {
  return canCheck(withoutPdftotext);
}

/** The text of a PDF in reading order, spaces folded. Without the program, a story stops there and is counted as skipped. */
export function pdfText(input: Uint8Array): string {
  return pdfPages(input).join(' ').replace(/\s+/g, ' ');
}

export function pdfPages(input: Uint8Array): string[] {
  if (withoutPdftotext) throw new MissingProgram(withoutPdftotext);
  return execFileSync('pdftotext', ['-raw', '-', '-'], { input }).toString().split('\f');
}
