// « Personnes » with 2,000 people, and with ten times more (target: twice the time). Both sites are asked in turn, in one run.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sql } from 'kysely';
import { type AppParts, contextOf, createApp } from '#app/app.ts';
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
import { memoryKeyFile } from '../test/harness/key-file.ts';
import { Visitor } from '../test/harness/visitor.ts';
import { quantile } from './load.ts';

const path = '/territoire/personnes';
const sizes = [2000, 20_000] as const;

/** Each shows a full page of rows at both sizes. */
const queries = {
  opening: '',
  'a tag': '?etiquettes=Mentor',
  'a relationship and a status': '?relation=subscriber&envois=allowed',
  'a search': '?q=lea+mar',
  'consents since a day': '?date_accord-min=2026-01-01',
  'page 20': '?page=20',
} as const;

/** Four in five have agreed, one in ten is also a member, and one in twenty-five has unsubscribed. */
async function addPeople(database: Database, count: number): Promise<void> {
  await sql`insert into register.subscriber (id, territory_id, state, email, name, organisation, tags, consent_source, consented_on,
      created_at, active_at)
    select gen_random_uuid(), register.main_territory(), 'listed', 'p' || n || '@courrier.invalid',
      (array['Léa', 'Hugo', 'Inès', 'Noé', 'Maud'])[n % 5 + 1] || ' ' || (array['Mar', 'Bel', 'Dul'])[n % 3 + 1] || left(md5(n::text), 5),
      'Atelier ' || n % 500, array[(array['Mentor', 'Étudiant', 'Bénévole', 'Jury'])[n % 4 + 1]],
      case when n % 5 > 0 then 'form' end, case when n % 5 > 0 then date '2026-11-01' - n % 900 end, now(), now()
    from generate_series(1, ${count}::int) as n`.execute(database);
  await sql`insert into register.membership (id, territory_id, year, holder, name, email, paid)
    select gen_random_uuid(), territory_id, 2026, id, name, email, true from register.subscriber where email like '%0@%'`.execute(
    database,
  );
  await sql`insert into register.dues_payment (id, membership_id, is_balance)
    select id, id, true from register.membership where paid on conflict do nothing`.execute(database);
  await sql`insert into people.unsubscription (mailbox_hash, at)
    select encode(sha256(convert_to('p' || n || '@courrier.invalid', 'UTF8')), 'hex'), now()
    from generate_series(1, ${count}::int, 25) as n`.execute(database);
  await sql`analyze`.execute(database);
}

interface Site {
  readonly lead: Visitor;
  close(): Promise<void>;
}

async function openSite(folder: string, count: number): Promise<Site> {
  const source = await openPglite({ folder: join(folder, `database-${count}`), template: null });
  await migrate(source, new Date());
  const parts: AppParts = {
    database: openDatabase(source),
    now: () => new Date('2026-11-23T09:00:00Z'),
    files: createDiskStore(join(folder, `files-${count}`)),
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
  await addPeople(parts.database, count);
  const lead = new Visitor(createApp(parts));
  await lead.post('/entrer-comme', { mandate: exampleId('mandate/territory-lead') });
  return { lead, close: () => source.close() };
}

/** The server's time alone: the page is not parsed. */
async function timePage({ lead }: Site, query: string): Promise<number> {
  const began = performance.now();
  const response = await lead.raw(`${path}${query || '?page=1'}`);
  const html = await response.text();
  const took = performance.now() - began;
  assert(response.status === 200 && html.split('name="ligne"').length > 50, `${query} shows a full page`);
  return took;
}

export async function benchPeopleList(say: (line: string) => void): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  const sites: Site[] = [];
  for (const count of sizes) sites.push(await openSite(folder, count));
  const compare = async (
    what: string,
    rounds: number,
    time: (site: Site, round: number) => Promise<number>,
  ): Promise<void> => {
    const times = sites.map((): number[] => []);
    for (let round = 0; round < rounds; round += 1)
      for (const [rank, site] of sites.entries()) times[rank]?.push(await time(site, round));
    const [small = 0, large = 0] = times.map((one) => quantile(one, 0.5));
    say(
      `people, ${what}: ${sizes[0]} people ${small.toFixed(1)} ms; ${sizes[1]} people ${large.toFixed(1)} ms, × ${(large / small).toFixed(2)} (target: 2)`,
    );
  };
  for (const site of sites) for (const query of Object.values(queries)) await timePage(site, query);
  for (const [what, query] of Object.entries(queries))
    await compare(what, 21, (site) => timePage(site, query));
  await compare('opening just after a change', 3, async (site, round) => {
    await saveForm(
      site.lead,
      `${path}/nouvelle`,
      { email: `new${round}@courrier.invalid` },
      'Ajouter une personne',
    );
    return timePage(site, '');
  });
  for (const site of sites) await site.close();
  rmSync(folder, { recursive: true, force: true });
}
