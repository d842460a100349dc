// How well /acteurs?q= answers natural queries on ../shared/data/startup_lists/main.csv, beside PostgreSQL and Meilisearch.
// Options: MEILISEARCH names its program; ANSWERS=FILE writes every engine's answers there, as row numbers, for labelling.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import pg from 'pg';
import { sharedData } from '../test/harness/shared-data.ts';
import { freshDatabase, postgresServer } from '../test/postgres/server.ts';
import { signedIn, startTotem } from './import-totem.ts';
import type { Program } from './peer-side.ts';
import { setUp } from './peer-totem.ts';
import { importList } from './real-lists.ts';
import { letters } from './real-lists-expected.ts';
import {
  type CompanyRow,
  type Engine,
  postgresEngines,
  type Question,
  startMeilisearch,
} from './search-peers.ts';
import { ownQueries } from './search-queries.ts';

type Say = (line: string) => void;

interface Labelled extends Question {
  /** Names. */
  readonly relevant: readonly string[];
}

interface Answered extends Labelled {
  readonly answers: readonly string[];
}

export async function benchSearchQuality(say: Say): Promise<void> {
  const data = sharedData('startup_lists');
  if (!data) return say('search-quality: skipped, ../shared/data/startup_lists is not here');
  const server = await postgresServer();
  if (!server) return say('search-quality: needs a PostgreSQL server');
  const folder = mkdtempSync(join(tmpdir(), 'totem-search-quality-'));
  const client = new pg.Client(await freshDatabase(server));
  const engines: Engine[] = [];
  try {
    const text = readFileSync(join(data, 'main.csv'), 'utf8');
    const companies = parse<CompanyRow>(text, { columns: true });
    const program = await startTotem(process.execPath, join(folder, 'data'), {
      DATABASE_URL: await freshDatabase(server),
    });
    engines.push(totemEngine(program));
    await importList(signedIn(program, await setUp(program)), { text, file: 'main.csv' });
    await client.connect();
    engines.push(...(await postgresEngines(client, companies)));
    const meilisearch = await startMeilisearch(folder, companies);
    if (meilisearch) engines.push(meilisearch);
    else
      say(
        'Meilisearch is left out: `micromamba create -p DIR -c conda-forge meilisearch`, then MEILISEARCH=DIR/bin/meilisearch',
      );
    await compare(say, engines, companies, {
      shared: readFileSync(join(data, 'queries.jsonl'), 'utf8')
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line) as Labelled),
      own: ownQueries.map(({ rows, ...question }) => ({
        ...question,
        relevant: rows.flatMap((row) => companies[row - 1]?.name ?? []),
      })),
    });
  } finally {
    for (const engine of engines) await engine.stop?.();
    await client.end();
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The first cards that a visitor sees: full matches, then partial ones. */
function totemEngine(program: Program): Engine {
  const visitor = signedIn(program, '');
  return {
    name: 'Totem',
    search: async ({ query }) => {
      const page = await visitor.get(`/acteurs?${new URLSearchParams({ q: query })}`);
      return page.root
        .querySelectorAll('.card-title a')
        .slice(0, 10)
        .map((link) => link.text);
    },
    stop: () => program.stop(),
  };
}

async function compare(
  say: Say,
  engines: readonly Engine[],
  companies: readonly CompanyRow[],
  sets: Readonly<Record<string, readonly Labelled[]>>,
): Promise<void> {
  const rowOf = new Map(companies.map((one, at) => [letters(one.name), at + 1]));
  const pooled: Record<string, number[]> = {};
  for (const [name, queries] of Object.entries(sets)) {
    say(
      `\n| ${queries.length} ${name} queries, model-labelled | Score | French | English | First answer right | Empty |`,
    );
    say('|---|---|---|---|---|---|');
    for (const engine of engines) {
      const all: Answered[] = [];
      for (const one of queries) {
        const answers = await engine.search(one);
        all.push({ ...one, answers });
        const rows = answers.flatMap((answer) => rowOf.get(letters(answer)) ?? []);
        pooled[one.query] = [...new Set([...(pooled[one.query] ?? []), ...rows])].sort((a, b) => a - b);
      }
      say(`| ${[engine.name, ...figuresOf(all)].join(' | ')} |`);
    }
  }
  if (process.env['ANSWERS']) writeFileSync(process.env['ANSWERS'], JSON.stringify(pooled));
}

function countRight(answers: readonly string[], relevant: readonly string[]): number {
  const given = new Set(answers.map(letters));
  return relevant.filter((name) => given.has(letters(name))).length;
}

/** A query's score is its right answers among the first ten, over as many as there could be. One without a right answer has none. */
function figuresOf(all: readonly Answered[]): string[] {
  const scored = all.filter((one) => one.relevant.length > 0);
  const mean = (values: readonly number[]): number =>
    values.reduce((sum, one) => sum + one, 0) / values.length;
  const score = (some: readonly Answered[]): string =>
    mean(
      some.map(({ answers, relevant }) => countRight(answers, relevant) / Math.min(10, relevant.length)),
    ).toFixed(2);
  const share = (results: readonly boolean[]): string => `${(100 * mean(results.map(Number))).toFixed(0)} %`;
  return [
    score(scored),
    ...['fr', 'en'].map((language) => score(scored.filter((one) => one.language === language))),
    share(scored.map(({ answers, relevant }) => countRight(answers.slice(0, 1), relevant) > 0)),
    share(all.map(({ answers }) => answers.length === 0)),
  ];
}
