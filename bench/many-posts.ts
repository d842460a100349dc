// A visitor's search and the sitemap's index beside 300 and 3,000 posts, on the embedded database with the options for 512 MB.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { sql } from 'kysely';
import { exampleId } from '#kit/base/ids.ts';
import { openDatabase } from '#kit/db/database.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { addActors } from './many-actors.ts';
import { launch, type Program, processorMs, untilIdle } from './peer-side.ts';
import { launchOf } from './small-host.ts';

const root = fileURLToPath(new URL('../', import.meta.url));
const rounds = 20;

/** What each answer must hold. The round is part of the address, so that no answer comes from the page memory. */
const requests = {
  'a search for a word of every post': ['/recherche?q=phrase&tour=', /actualites\/essai-/],
  'a search for a word of one post': ['/recherche?q=repere7x&tour=', /actualites\/essai-7"/],
  'the sitemap’s index': ['/sitemap.xml?tour=', /<sitemapindex/],
} as const;

/** Adds posts of 2,600 characters. With the first come 2,500 companies, so that the sitemap is an index at both sizes. */
async function addPosts(data: string, from: number, to: number): Promise<void> {
  const source = await openPglite({ folder: join(data, 'database'), template: null });
  const database = openDatabase(source);
  if (from === 0) await addActors(database, 0, 2500);
  await sql`with post as (
      insert into site.post (id, slug, published_at, territory_id)
      select gen_random_uuid(), 'essai-' || n, now() - n * interval '1 day',
        (select organisation_id from people.mandate where id = ${exampleId('mandate/territory-lead')})
      from generate_series(${from + 1}::int, ${to}::int) as n returning id, substr(slug, 7) as n)
    insert into site.post_version (post_id, number, at, title_fr, title_en, body_fr, body_en)
    select id, 1, now(), 'Essai ' || n, 'Essai ' || n, body, body
    from post, concat('Repere', n, 'x. ', repeat('Voici une phrase écrite pour cet essai, sans autre but. ', 46)) as body`.execute(
    database,
  );
  await sql`vacuum analyze`.execute(database);
  await source.close();
}

/** Milliseconds of processor for one request, after a first that fills the caches. */
async function timeRequest(program: Program, path: string, expected: RegExp): Promise<number> {
  const ask = async (round: number): Promise<void> =>
    assert.match(await (await fetch(program.url + path + round)).text(), expected);
  await ask(0);
  await untilIdle(program);
  const before = processorMs(program);
  for (let round = 1; round <= rounds; round += 1) await ask(round);
  return (processorMs(program) - before) / rounds;
}

async function measure(data: string): Promise<{ times: number[]; peak: number }> {
  const program = await launch(launchOf(root, data));
  try {
    const times: number[] = [];
    for (const [path, expected] of Object.values(requests))
      times.push(await timeRequest(program, path, expected));
    return { times, peak: Math.round(program.peakMegabytes()) };
  } finally {
    await program.stop();
  }
}

export async function benchManyPosts(say: (line: string) => void): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-posts-'));
  const data = join(folder, 'data');
  try {
    const example = await launch(launchOf(root, data));
    await untilIdle(example).finally(example.stop);
    await addPosts(data, 0, 300);
    const few = await measure(data);
    await addPosts(data, 300, 3000);
    const many = await measure(data);
    say(
      `With 300 posts, then 3,000: processor time, mean of ${rounds}. Peak ${few.peak} MB, then ${many.peak}`,
    );
    for (const [rank, name] of Object.keys(requests).entries()) {
      const [small = 0, large = 0] = [few.times[rank], many.times[rank]];
      say(`  ${name}: ${small} ms, then ${large}, or ${(large / small).toFixed(2)} times (target: 2)`);
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
