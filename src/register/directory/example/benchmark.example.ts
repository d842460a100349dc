import { readFile } from 'node:fs/promises';
import { sql } from 'kysely';
import { z } from 'zod';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { assert, ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { sectorKey } from '#register/actors/model/sector-labels.rules.ts';
import { storeBenchmark } from '#register/observatory/benchmark/actions.ts';
import { emptyTally, type ListCounts } from '#register/observatory/benchmark/counts.rules.ts';
import { exampleTerritory } from './actors.example.ts';

const file = new URL('../../../../example/benchmark.json', import.meta.url);

/** The first place stands for the example's territory. A place's `tags` count its companies for each of the list's. */
const shape = z.object({
  title: z.string(),
  tags: z.array(z.string()),
  places: z.array(
    z.object({ name: z.string(), population: z.int(), startups: z.int(), tags: z.array(z.int()) }),
  ),
});

/** An invented national list, of fictitious places. Answers the rows added, 0 when loaded before. */
export async function loadBenchmarkExample(ctx: Ctx): Promise<number> {
  const id = exampleId('benchmark/invented');
  const before = await sql`select from register.benchmark where id = ${id}::uuid`.execute(ctx.db);
  if (before.rows.length > 0) return 0;
  const { title, tags, places } = shape.parse(JSON.parse(await readFile(file, 'utf8')));
  const counts: ListCounts = {
    subject: 'startups',
    tags: tags.map((label) => ({ label, key: sectorKey(label), family: sectorKey(label) })),
    communes: Object.fromEntries(
      places.map((one, at) => [
        at,
        { ...emptyTally(), companies: one.startups, tags: Object.fromEntries(one.tags.entries()) },
      ]),
    ),
    spread: [],
    unplaced: emptyTally(),
    abroad: 0,
    invented: places.map(({ name, population }) => ({ name, population })),
  };
  const source = {
    title,
    publisher: title,
    url: null,
    published: null,
    readOn: civilDay(ctx.now()),
    licence: null,
    mark: 'I',
  } as const;
  const event = { event: 'example.loaded', subject: 'register/benchmark', data: { places: places.length } };
  const done = await record<number, never>(ctx, event, async (tx) => {
    await storeBenchmark(tx, {
      id,
      territoryId: exampleTerritory,
      source,
      isPublic: true,
      counts,
      replaces: [],
    });
    return ok(1);
  });
  assert(done.ok, 'loading the benchmark of the example cannot be refused');
  return done.value;
}
