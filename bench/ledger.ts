// Postings and funding actions on one envelope, against pgbench, which must be on the PATH.
// Options: CLIENTS (8,32), LEDGER_SECONDS (4), ROUNDS (3), ACTS (2000).
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { applicationsById } from '#funding/applications/queries.ts';
import { played, rehearseCalls, Stage } from '#funding/example/example.ts';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { course, crowdVerbs, fileCrowd, type Verb } from '../test/ledger/crowd.ts';
import { assertIntact, freshLedger } from '../test/ledger/fresh-ledger.ts';
import { posting, runSql, someBooks } from '../test/ledger/some-books.ts';
import { ways } from '../test/ledger/ways.ts';

const crowds = (process.env['CLIENTS'] ?? '8,32').split(',').map(Number);
const seconds = Number(process.env['LEDGER_SECONDS'] ?? 4);
const rounds = Number(process.env['ROUNDS'] ?? 3);
const acts = Number(process.env['ACTS'] ?? 2000);

/** The acts of the course that post, one entry each. */
const timed: Partial<Record<Verb, string>> = {
  award: 'awards',
  review: 'reports accepted',
  order: 'orders',
  pay: 'payments',
};

/** Postings on one envelope, journalled and durable, against pgbench's TPC-B-like on the same server, in turns. */
export async function benchLedger(say: (line: string) => void): Promise<void> {
  const version = spawnSync('pgbench', ['--version'], { encoding: 'utf8' }).stdout?.trim();
  say(
    `ledger: ${version || 'no pgbench on PATH, so no ratio'}; median (least–most) of ${rounds} rounds; target 0.5 of scale 1`,
  );
  for (const clients of crowds) {
    await using ledger = await freshLedger('PostgreSQL', clients);
    if (!ledger) return say('no PostgreSQL server to be had here');
    const { ctx, home } = ledger;
    await rehearseCalls(new Stage(ctx));
    const theirs = [];
    for (const scale of new Set(version ? [1, clients] : [])) {
      await runSql(ctx, `create schema scale_${scale}`);
      theirs.push({ scale, run: pgbench(home, scale, clients), rates: [] as number[] });
    }
    const ours = new Map<string, number[]>();
    for (let round = 0; round < rounds; round++) {
      for (const one of theirs) one.rates.push(one.run());
      for await (const [name, rate] of ourRates(ctx, clients))
        ours.set(name, [...(ours.get(name) ?? []), rate]);
    }
    const settings = ['server_version', 'fsync', 'synchronous_commit'].map(
      (one) => `current_setting('${one}') as ${one}`,
    );
    say(`${clients} clients, ${JSON.stringify((await runSql(ctx, `select ${settings}`)).rows[0])}`);
    for (const { scale, rates } of theirs) say(`  pgbench at scale ${scale}: ${spread(rates, 0)} a second`);
    for (const [name, rates] of ours) {
      const ratios = theirs.map((other) => {
        const each = rates.map((rate, round) => rate / (other.rates[round] ?? 0));
        return `; ${spread(each, 2)} of scale ${other.scale}`;
      });
      say(`  ${name}: ${spread(rates, 0)} a second${ratios.join('')}`);
    }
    await assertIntact(ctx);
  }
}

/** Bare commitments, then whole acts: right, state, ceilings, own rows, entry, message and journal. Showing the form is not timed. */
async function* ourRates(ctx: Ctx, clients: number): AsyncGenerator<[string, number]> {
  const books = await someBooks(ctx, 1e12);
  await ways.raw(ctx, posting(books, 'authorisation', 1e12));
  const bare = Array.from({ length: 2 * acts }, (_, n) =>
    posting(books, 'commitment', 1, books.tranches[n % 4]),
  );
  yield [
    'bare entries',
    await rateOf(clients, bare, async (one) => assert.ok(isId(await ways.postEntry(ctx, one)))),
  ];
  const [ids, verbs] = [await fileCrowd(ctx, acts), await crowdVerbs(ctx)];
  for (const verb of course) {
    const name = timed[verb];
    const seen = await applicationsById(ctx, ids);
    const rate = await rateOf(name ? clients : 200, seen, async (one) => played(await verbs[verb](one)));
    if (name) yield [name, rate];
  }
}

/** As in pgbench, each client waits for its answer before it asks again. */
async function rateOf<T>(
  clients: number,
  all: readonly T[],
  act: (one: T) => Promise<unknown>,
): Promise<number> {
  const heap = all.values();
  const began = performance.now();
  await Promise.all(
    Array.from({ length: clients }, async () => {
      for (const one of heap) await act(one);
    }),
  );
  return (all.length * 1000) / (performance.now() - began);
}

/** At scale 1 all clients want one row, as ours want one envelope; at a scale of their number they seldom meet. */
function pgbench(url: string, scale: number, clients: number): () => number {
  const env = { ...process.env, PGOPTIONS: `-c search_path=scale_${scale}` };
  const run = (options: string) =>
    execFileSync('pgbench', [...options.split(' '), url], { env, encoding: 'utf8', stdio: 'pipe' });
  run(`-i -q -s ${scale}`);
  return () => Number(/tps = ([\d.]+)/.exec(run(`-b tpcb-like -c ${clients} -j 2 -T ${seconds}`))?.[1]);
}

function spread(values: readonly number[], digits: number): string {
  const sorted = values.toSorted((a, b) => a - b).map((one) => one.toFixed(digits));
  return `${sorted[sorted.length >> 1]} (${sorted[0]}–${sorted.at(-1)})`;
}
