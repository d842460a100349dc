// The folder where the stories' processes record their probes, in one file for each form.
// The probe that counts is that of the first story file in alphabetical order, whichever process ran it and when.
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Probe } from './probe.ts';

export const probesFolder = process.env['TOTEM_TEST_PROBES'] ?? '';

function fileOf(key: string): string {
  return join(probesFolder, encodeURIComponent(key));
}

/** Another process may be writing the last line. */
function firstIn(file: string): Probe | undefined {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
  return lines.map((line): Probe => JSON.parse(line)).sort((a, b) => (a.story < b.story ? -1 : 1))[0];
}

/** `story` is a test's full name, which starts with its file. */
export function wasProbedBefore(key: string, story: string): boolean {
  const first = firstIn(fileOf(key));
  return first !== undefined && first.story < story;
}

export function recordProbe(probe: Probe): void {
  mkdirSync(probesFolder, { recursive: true });
  appendFileSync(fileOf(probe.key), `${JSON.stringify(probe)}\n`);
}

export function recordedProbes(): Probe[] {
  return readdirSync(probesFolder).flatMap((name) => firstIn(join(probesFolder, name)) ?? []);
}
