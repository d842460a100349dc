// Seven views of the office's list of candidatures (target: p95 under 30 ms). Options: CANDIDATURES (2000), ROUNDS (40).
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sql } from 'kysely';
import { type AppParts, contextOf, createApp } from '#app/app.ts';
import { exampleId } from '#kit/base/ids.ts';
import { nobody } from '#kit/context/viewer.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { type Database, openDatabase, transact } from '#kit/db/database.ts';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { openServer } from '#kit/db/server-source.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { gatherAssets } from '#kit/http/assets.ts';
import { createLive } from '#kit/live/live.ts';
import { readCallFile } from '#label/call/calls/call-file.rules.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { Visitor } from '../test/harness/visitor.ts';
import { freshDatabase, postgresServer } from '../test/postgres/server.ts';
import { quantile } from './load.ts';

const candidatures = Number(process.env['CANDIDATURES'] ?? 2000);
const rounds = Number(process.env['ROUNDS'] ?? 40);
const warming = 10;

/** What the office asks of its list. */
const questions = [
  '',
  '?page=20',
  '?retard=oui',
  '?interlocuteur=moi',
  '?etat=co_construction&tri=depuis',
  '?q=metropole+12',
  '?tri=nom&page=3',
];

/** The office’s list of filed candidatures on both databases: the whole page, Request to Response, signed in. */
export async function benchInstructionList(say: (line: string) => void): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  const on = (home: string) => (line: string) => say(`${candidatures} candidatures, ${home}, ${line}`);
  const server = await postgresServer();
  try {
    if (server) await measure(openServer(await freshDatabase(server)), folder, on('PostgreSQL'));
    await measure(
      await openPglite({ folder: join(folder, 'database'), template: null }),
      folder,
      on('embedded'),
    );
  } finally {
    await server?.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measure(source: ConnectionSource, folder: string, say: (line: string) => void): Promise<void> {
  await migrate(source, new Date());
  const database = openDatabase(source);
  const parts: AppParts = {
    ...{ database, now: () => new Date(), files: createDiskStore(join(folder, 'files')), live: createLive() },
    ...{ log: () => {}, assets: gatherAssets(new URL('../src/app/client.ts', import.meta.url)) },
    ...{ demo: true, example: true, publicUrl: 'http://localhost:3000' },
  };
  const author = { kind: 'system' as const, id: 'example', mandateId: null };
  await loadPeopleExample({ ...contextOf(parts, nobody), author });
  await fill(database);
  const office = new Visitor(createApp(parts));
  await office.post('/entrer-comme', { mandate: exampleId('mandate/programme-office') });
  const all: Taken[] = [];
  for (const question of questions) {
    const taken: Taken[] = [];
    for (let round = -warming; round < rounds; round += 1) {
      const [began, before] = [performance.now(), process.cpuUsage()];
      const response = await office.raw(`/instruction${question}`);
      const text = await response.text();
      const wall = performance.now() - began;
      const { user, system } = process.cpuUsage(before);
      if (round >= 0) taken.push({ wall, processor: (user + system) / 1000 });
      if (response.status !== 200 || !text.includes('results-count'))
        throw new Error(`${question}: nothing there`);
    }
    say(`/instruction${question}: ${line(taken)}`);
    all.push(...taken);
  }
  say(`all of these pages: ${line(all)}`);
  await source.close();
}

/** Not an act: a bench’s filling only. One in three is being checked, one in three in co-construction with two open requests. */
async function fill(database: Database): Promise<void> {
  const file = new URL('../example/call-2014.json', import.meta.url);
  const call = readCallFile(JSON.parse(readFileSync(file, 'utf8')));
  if (!call.ok) throw new Error('the shipped call is well formed');
  const signed = sql`now() as at, ${exampleId('person/programme-office')}::uuid, ${exampleId('mandate/programme-office')}::uuid`;
  await transact(database, async (tx) => {
    await sql`insert into label.edition (id, slug, version, name_fr, name_en, kind, content, added_at) values
      (${exampleId('edition')}, 'bench', 1, 'Bench', 'Bench', 'permanent', ${JSON.stringify(call.value.content)}::jsonb, now())`.execute(
      tx,
    );
    await sql`insert into label.candidature (id, slug, edition_id, organisation_id, carrier, title_fr, title_en, about_fr, about_en,
        standing, state, added_at, since, clock_from)
      select gen_random_uuid(), 'candidature-' || n, ${exampleId('edition')}, gen_random_uuid(), 'Métropole ' || n % 200,
        'Territoire numérique ' || n, 'Digital territory ' || n, '', '', 'real',
        (array['filed', 'co_construction', 'proposed', 'filed', 'co_construction', 'refused'])[n % 6 + 1], now(),
        now() - n % 60 * interval '1 day', case when n % 3 = 0 then now() - n % 60 * interval '1 day' end
      from generate_series(1, ${candidatures}::int) as each(n)`.execute(tx);
    await sql`insert into label.contact (id, candidature_id, contact_id, at, person_id, mandate_id)
      select gen_random_uuid(), id, case when random() < 0.2 then ${exampleId('person/programme-office')}::uuid
        else ${exampleId('person/expert')}::uuid end, ${signed}
      from label.candidature where state <> 'filed'`.execute(tx);
    await sql`insert into label.request (id, candidature_id, number, reason, state, due, resolution, resolved_at, at, person_id, mandate_id)
      select gen_random_uuid(), id, n, 'question', case n when 1 then 'resolved' when 2 then 'asked' else 'answered' end,
        current_date + (n * 7 - 20), case n when 1 then 'explanation' end, case n when 1 then now() end, ${signed}
      from label.candidature, generate_series(1, 3) as each(n) where state = 'co_construction'`.execute(tx);
  });
  for (const table of ['candidature', 'contact', 'request'])
    await sql`analyze ${sql.table(`label.${table}`)}`.execute(database);
}

/** Milliseconds on the wall, and of this process’s processors, the embedded database’s among them: what a busy machine leaves alone. */
interface Taken {
  readonly wall: number;
  readonly processor: number;
}

/** « p50 4.1, p95 9.0 ms; processor p50 3.9, p95 8.2 ms ». */
function line(taken: readonly Taken[]): string {
  const each = (list: readonly number[]) =>
    `p50 ${quantile(list, 0.5).toFixed(1)}, p95 ${quantile(list, 0.95).toFixed(1)} ms`;
  return `${each(taken.map((one) => one.wall))}; processor ${each(taken.map((one) => one.processor))}`;
}
