// Totem, as the import benchmarks start it and send it a list.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parse } from 'csv-parse/sync';
import { sendTo } from '../test/harness/http-visitor.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../test/harness/import-steps.ts';
import { Visitor } from '../test/harness/visitor.ts';
import { companiesFile, nameOf } from './import-file.ts';
import { launch, type Program } from './peer-side.ts';

const root = fileURLToPath(new URL('../', import.meta.url));

/** Starts an instance without the example. `env` may name a PostgreSQL server, and `cwd` another checkout. */
export function startTotem(
  node: string,
  folder: string,
  env: Record<string, string> = {},
  cwd = root,
): Promise<Program> {
  const args = ['bin/totem.mjs', 'start', '--empty', '--data', folder];
  return launch({ node, args, cwd, env: { ...env, LOG_LEVEL: 'warn' }, ready: '/readyz' });
}

/** Milliseconds until each page of the import is read. */
export interface ImportTimes {
  readonly columns: number;
  readonly preview: number;
  readonly done: number;
  readonly total: number;
}

export function signedIn(program: Program, cookie: string): Visitor {
  const send = sendTo(program.url);
  return new Visitor((request) => {
    // A job's page needs the cookie that the visitor was given with it.
    request.headers.set('cookie', [cookie, request.headers.get('cookie')].filter(Boolean).join('; '));
    return send(request);
  });
}

/** Uploads the list, keeps the columns as they are suggested, and confirms the preview. */
export async function importCompanies(
  program: Program,
  cookie: string,
  count: number,
  firstRank = 0,
): Promise<ImportTimes> {
  const lead = signedIn(program, cookie);
  const file = companiesFile(count, 'Totem', firstRank);
  const began = performance.now();
  const columns = await sendOwnFile(lead, file);
  const read = performance.now();
  const preview = await checkColumns(lead, columns);
  const previewed = performance.now();
  const done = await confirmImport(lead, preview);
  const ended = performance.now();
  assert.ok(done.root.querySelector('form[action$="/annulation"]'), done.text.slice(0, 2_000));
  assert.ok(/D-\d/.test(done.text), 'the private columns were left out');
  return { columns: read - began, preview: previewed - read, done: ended - previewed, total: ended - began };
}

/** Milliseconds to read the team's CSV, which must hold every company. */
export async function exportCompanies(program: Program, cookie: string, count: number): Promise<number> {
  const began = performance.now();
  const { at, body } = await program.line.get('/acteurs.csv', { cookie });
  const rows = parse<Record<string, string>>(body, { columns: true, bom: true });
  assert.equal(rows.length, count);
  return at - began;
}

/** Milliseconds of each public page that a visitor read during `work`. The search differs each time, so no cache holds it. */
export async function publicPagesDuring<Done>(
  { line }: Program,
  work: Promise<Done>,
): Promise<{ done: Done; pages: number[] }> {
  let isOver = false;
  const pages: number[] = [];
  const visit = async (): Promise<void> => {
    while (!isOver) {
      const path = ['/', '/acteurs', `/acteurs?q=${nameOf(pages.length)}`][pages.length % 3] ?? '/';
      const began = performance.now();
      const { status, at } = await line.get(path);
      assert.equal(status, 200, path);
      pages.push(at - began);
      await sleep(250);
    }
  };
  const ended = work.finally(() => {
    isOver = true;
  });
  const [done] = await Promise.all([ended, visit()]);
  return { done, pages };
}
