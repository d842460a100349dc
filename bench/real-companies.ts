// Rows of a public list of French startups, imported wherever they are, and the pages that a team opens next.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { sharedData } from '../test/harness/shared-data.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { importList } from './real-lists.ts';

/** Null without ../shared. The first row holds the headings. */
export function readRealRows(): string[][] | null {
  const folder = sharedData('startup_lists');
  return folder ? parse(readFileSync(join(folder, 'df_french_tech.csv')), { bom: true }) : null;
}

export async function importRealRows(
  lead: Visitor,
  [headings = [], ...rows]: readonly string[][],
  from: number,
  count: number,
): Promise<void> {
  const lineOf = (cells: readonly string[]): string =>
    cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(',');
  const text = [headings, ...rows.slice(from, from + count)].map(lineOf).join('\n');
  const answers = { year: '2025', outside: 'keep', noTown: 'local', replaces: 'none', smallRounds: 'keep' };
  await importList(lead, { text, file: `startups-${from}.csv`, answers });
}

export async function openPages(lead: Visitor, paths: readonly string[]): Promise<void> {
  for (const path of paths) assert.equal((await lead.navigate(path)).status, 200, path);
}
