// A selection among generated companies (targets: 1 s for 20,000, and 15 times that for ten times more). Option: COMPANIES (20000).
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { sql } from 'kysely';
import { type AppParts, contextOf, createApp } from '#app/app.ts';
import { answerTo } from '#champions/evaluator/answer.rules.ts';
import { readDocument } from '#champions/evaluator/document.rules.ts';
import { exampleId } from '#kit/base/ids.ts';
import { assert } from '#kit/base/result.ts';
import { nobody } from '#kit/context/viewer.ts';
import { type Database, openDatabase } from '#kit/db/database.ts';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { gatherAssets } from '#kit/http/assets.ts';
import { createLive } from '#kit/live/live.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { saveForm } from '../test/harness/actor-steps.ts';
import { criteriaFields, publishCohort, writeRules } from '../test/harness/champions-steps.ts';
import { memoryKeyFile } from '../test/harness/key-file.ts';
import { Visitor } from '../test/harness/visitor.ts';
import { quantile } from './load.ts';
import { addActors } from './many-actors.ts';

type Say = (line: string) => void;

const size = Number(process.env['COMPANIES'] ?? 20_000);
const program = fileURLToPath(new URL('../bin/totem.mjs', import.meta.url));

/** `totem champions select` at two sizes, then the pages on the embedded database. COMPANIES=2000 narrows it. */
export async function benchChampions(say: Say): Promise<void> {
  const inputs = [size, size * 10].map(documentOf);
  const measures = {
    'reading, selecting and writing': (input: string): void => {
      const document = readDocument(JSON.parse(input));
      assert(document.ok, 'the document is valid');
      answerTo(document.value);
    },
    'the whole command': (input: string): void => {
      const { status } = spawnSync(process.execPath, [program, 'champions', 'select'], {
        input,
        maxBuffer: 2 ** 30,
      });
      assert(status === 0, 'the command succeeds');
    },
  };
  for (const [what, work] of Object.entries(measures)) {
    work(documentOf(100));
    const times: number[] = [];
    for (const input of inputs) times.push(await median(3, async () => work(input)));
    const [small = 0, large = 0] = times;
    say(
      `champions, ${what}: ${size} companies ${small.toFixed(0)} ms (target: 1000 for 20000); ten times more ${large.toFixed(0)} ms, × ${(large / small).toFixed(1)} (target: 15)`,
    );
  }
  await benchPages(say);
}

async function median(rounds: number, work: () => Promise<unknown>): Promise<number> {
  const times: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const began = performance.now();
    await work();
    times.push(performance.now() - began);
  }
  return quantile(times, 0.5);
}

/** Six facts for each company, one value in twelve unknown; an automatic track and two ranked ones. */
function documentOf(count: number): string {
  let state = 1;
  const draw = (most: number): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state % most;
  };
  const fact = (most: number, scale = 1): string | null =>
    draw(12) === 0 ? null : String(draw(most) / scale);
  const is = (name: string, op: string, value: string): object => ({ fact: name, op, value });
  return JSON.stringify({
    eligibility: { all: [is('listed', '=', '0'), is('held', '<=', '39.9')] },
    tracks: [
      { id: 'unicorn', requires: is('valuation', '>', '1000000000') },
      { id: 'raised', requires: is('raised', '>=', '40000000'), rankBy: 'raised', places: 40 },
      {
        id: 'growth',
        requires: { all: [is('turnover', '>=', '10000000'), is('growth', '>=', '25')] },
        rankBy: 'growth',
        places: 80,
        tieBreak: [{ fact: 'turnover' }],
        minimumPerGroup: 2,
      },
    ],
    companies: Array.from({ length: count }, (_, index) => ({
      id: `c${index}`,
      group: `r${draw(18)}`,
      facts: {
        listed: draw(20) === 0 ? '1' : '0',
        held: fact(4500, 100),
        valuation: fact(1_001_000_000),
        raised: fact(100_000_000),
        turnover: fact(2_000_000_000, 100),
        growth: fact(15_000, 100),
      },
    })),
  });
}

/** Every actor gets three years of turnover and a round, so every actor is examined. */
async function fillRegister(database: Database): Promise<void> {
  await addActors(database, 0, size);
  await sql`insert into register.company_fact (id, actor_id, type, date, cents, currency, euro_cents, separate, confidential,
      source_id, mark, read_on, entered_at)
    select gen_random_uuid(), a.id, f.type, f.date, v.cents, 'EUR', v.cents, false, a.rank % 50 = 0, a.source_id, 'S', '2026-06-01', now()
    from register.actor as a,
      (values ('turnover', '2023'), ('turnover', '2024'), ('turnover', '2025'), ('round', '2024-05-14')) as f (type, date),
      lateral (select abs(hashtext(a.slug || f.date)::bigint) + 100000000 as cents) as v`.execute(database);
  await sql`analyze register.company_fact`.execute(database);
}

async function benchPages(say: Say): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  const source = await openPglite({ folder: join(folder, 'database'), template: null });
  await migrate(source, new Date());
  const parts: AppParts = {
    database: openDatabase(source),
    now: () => new Date('2026-11-23T09:00:00Z'),
    files: createDiskStore(join(folder, 'files')),
    keyFile: memoryKeyFile(),
    live: createLive(),
    log: () => {},
    assets: gatherAssets(new URL('../src/app/client.ts', import.meta.url)),
    demo: true,
    example: false,
    publicUrl: 'http://localhost:3000',
  };
  await loadPeopleExample({
    ...contextOf(parts, nobody),
    author: { kind: 'system', id: 'example', mandateId: null },
  });
  await fillRegister(parts.database);
  const lead = new Visitor(createApp(parts));
  await lead.post('/entrer-comme', { mandate: exampleId('mandate/territory-lead') });
  const time = async (
    what: string,
    rounds: number,
    work: () => Promise<{ status: number }>,
  ): Promise<void> => {
    const took = await median(rounds, async () => assert((await work()).status === 200, `${what} answers`));
    say(`champions, ${size} actors, ${what}: ${took.toFixed(0)} ms`);
  };
  const criteria = criteriaFields('turnover >= 10 M€', 'growth:3 >= 25', 'raised:3 >= 5 M€');
  const track = { ...criteria, 'rank-fact': 'growth', 'rank-period': '3', places: '120' };
  let rules = await lead.get('/mon-espace');
  await time('writing rules, with the first reading of the register', 1, async () => {
    rules = await writeRules(lead, 'Bench', track);
    return rules;
  });
  await time('the selection page', 15, () => lead.get(rules.path));
  await time('the selection page, by name', 7, () => lead.get(`${rules.path}?nom=tech`));
  await time('editing a track, then the selection page', 3, () =>
    saveForm(lead, `${rules.path}/voies/track-2`, {}),
  );
  await time('a what-if', 7, () => lead.get(`${rules.path}/simulation?places-track-2=200`));
  await time('publishing', 1, () => publishCohort(lead, rules));
  await time('recomputing the cohort', 3, () => lead.get('/champions/cohortes/bench/verification'));
  await source.close();
  rmSync(folder, { recursive: true, force: true });
}
