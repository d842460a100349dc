// A manager's list of grant applications, with 40 answers and a jury, against the team's list of as many organisations (target: 3).
// Options: APPLICATIONS (2000), ROUNDS (15), HOMES (PostgreSQL,embedded).
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sql } from 'kysely';
import { type AppParts, contextOf, createApp } from '#app/app.ts';
import { readCalls } from '#funding/ledger/envelopes.queries.ts';
import { questionnaireOf } from '#funding/model/questionnaire.rules.ts';
import { exampleId, sha256 } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { nobody } from '#kit/context/viewer.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { openDatabase } from '#kit/db/database.ts';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { openServer } from '#kit/db/server-source.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { gatherAssets } from '#kit/http/assets.ts';
import { createLive } from '#kit/live/live.ts';
import type { QuestionItem } from '#kit/questionnaire/definition.ts';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { call, openCall } from '../test/harness/applying-steps.ts';
import { promised, setUp } from '../test/harness/grant-jury-steps.ts';
import { Visitor } from '../test/harness/visitor.ts';
import type { World } from '../test/harness/world.ts';
import { runSealed } from '../test/ledger/some-books.ts';
import { freshDatabase, postgresServer } from '../test/postgres/server.ts';
import { save } from './actor-table.ts';
import { quantile } from './load.ts';
import { addActors } from './many-actors.ts';

const size = Number(process.env['APPLICATIONS'] ?? 2000);
const rounds = Number(process.env['ROUNDS'] ?? 15);
const homes = (process.env['HOMES'] ?? 'PostgreSQL,embedded').split(',');
const warming = 3;
const [list, actors, directory] = ['/financements/dossiers', '/territoire/acteurs', '/acteurs'];

/**
 * A manager's list of applications with 40 answers and a jury, against the team's list of as many actors: whole pages, signed in,
 * medians. APPLICATIONS=200 ROUNDS=3 HOMES=embedded narrow it.
 */
export async function benchApplicationList(say: (line: string) => void): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  const on = (home: string) => (line: string) => say(`${size} applications, ${home}, ${line}`);
  const server = homes.includes('PostgreSQL') ? await postgresServer() : null;
  try {
    if (server) await measure(openServer(await freshDatabase(server)), folder, on('PostgreSQL'));
    if (homes.includes('embedded'))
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

/** As much of a story's world as the steps below use. The clock starts while their call is open. */
async function worldOn(source: ConnectionSource, folder: string): Promise<{ world: World; parts: AppParts }> {
  const shift = Date.parse('2026-11-23T09:00:00Z') - Date.now();
  const now = (): Date => new Date(Date.now() + shift);
  await migrate(source, now());
  const parts: AppParts = {
    database: openDatabase(source),
    now,
    files: createDiskStore(join(folder, 'files')),
    live: createLive(),
    log: () => {},
    assets: gatherAssets(new URL('../src/app/client.ts', import.meta.url)),
    demo: true,
    example: true,
    publicUrl: 'http://localhost:3000',
  };
  const ctx = {
    ...contextOf(parts, nobody),
    author: { kind: 'system', id: 'example', mandateId: null },
  } as const;
  await loadPeopleExample(ctx);
  const app = createApp(parts);
  return { parts, world: { ctx, source, visitor: () => new Visitor(app) } as unknown as World };
}

/** With the call's own question, 40: ten numbers, ten choices, fourteen short texts and six long ones. */
async function addQuestions(world: World, manager: Visitor): Promise<QuestionItem[]> {
  const editor = `${call}/questionnaire`;
  for (const [type, count, choices] of [
    ['integer', 10, ''],
    ['text', 10, '\n- Santé\n- Énergie\n- Mobilité'],
    ['text', 14, ''],
    ['long', 5, ''],
  ] as const) {
    const lines = Array.from({ length: count }, (_, rank) => `Question ${type} ${count} ${rank}${choices}`);
    await manager.send((await manager.get(editor)).form(editorWords.addPasted), {
      list: lines.join('\n'),
      type,
    });
  }
  await manager.send((await manager.get(`${editor}?vue=publication`)).form(editorWords.publish));
  const { items } = questionnaireOf(present((await readCalls(world.ctx))[0], 'the call is published').rules);
  return items.filter((one) => one.kind === 'question');
}

function answerTo({ key, type, choices = [] }: QuestionItem, rank: number): string {
  const drawn = (rank * 7919 + Number(key) * 104_729) % 997;
  if (type === 'integer') return String(drawn);
  if (type === 'long') return `Réponse détaillée ${drawn} sur les capteurs et leur marché. `.repeat(8);
  return choices[drawn % choices.length]?.key ?? `Réponse ${drawn}`;
}

/** Not actions: a bench's filling only. Each application has its own organisation. */
async function addApplications(world: World, questions: readonly QuestionItem[]): Promise<string[]> {
  const rows = Array.from({ length: size }, (_, rank) => ({
    id: crypto.randomUUID(),
    rank,
    replies: Object.fromEntries(questions.map((one) => [one.key, answerTo(one, rank)])),
  }));
  const given = sql`jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as given (id uuid, rank int, replies jsonb)`;
  await runSealed(
    world.ctx,
    sql`insert into people.organisation (id, slug, name, kind)
      select id, 'societe-' || rank, 'Société ' || rank, 'applicant' from ${given}`,
  );
  await runSealed(
    world.ctx,
    sql`insert into funding.application (id, call_id, organisation_id, beneficiary, siret, territory, title, description, track,
        instrument, cost_cents, asked_cents, answers, on_day, at, call_version, replies)
      select id, (select id from funding.call), id, 'Société ' || rank, (900000000 + rank) || '00017', 'Brest', 'Projet ' || rank,
        'Un prototype.', 0, 'grant', 40000000, 2000000 + rank, '[""]', '2026-11-23', now(), 2, replies from ${given}`,
  );
  return rows.map((one) => one.id);
}

/** Two jurors have scored everything. */
async function addJury(world: World, manager: Visitor): Promise<void> {
  await setUp(manager, { jurors: 'ana@jury.invalid bob@jury.invalid' });
  await runSealed(
    world.ctx,
    `do $$ begin
      insert into jury.review (assignment_id, criterion, version, stance, score, reason, edited_at)
        select id, criterion, 1, 'score', 20 * floor(random() * 6), '', now() from jury.assignment, unnest(array['C1', 'C2']) as criterion;
      update jury.assignment set given_at = now();
    end $$`,
  );
}

/** The median time of a page, in milliseconds. `before` is not timed. */
async function medianOf(
  reader: Visitor,
  path: string,
  before?: (round: number) => Promise<unknown>,
): Promise<number> {
  const taken: number[] = [];
  for (let round = 0; round < warming + rounds; round += 1) {
    await before?.(round);
    const began = performance.now();
    const response = await reader.raw(path);
    const text = await response.text();
    taken.push(performance.now() - began);
    if (response.status !== 200 || !text.includes(path === directory ? '/acteurs/actor-' : 'name="ligne"'))
      throw new Error(`${path}: no rows`);
  }
  return quantile(taken.slice(warming), 0.5);
}

async function measure(source: ConnectionSource, folder: string, say: (line: string) => void): Promise<void> {
  const { world, parts } = await worldOn(source, folder);
  const { manager } = await openCall(world);
  const questions = await addQuestions(world, manager);
  const ids = await addApplications(world, questions);
  await addJury(world, manager);
  const juror = await promised(world, 'ana@jury.invalid');
  await addActors(parts.database, 0, size);
  await sql`analyze`.execute(parts.database);
  const lead = world.visitor();
  await lead.post('/entrer-comme', { mandate: exampleId('mandate/territory-lead') });
  const addActor = (round: number): Promise<unknown> =>
    save(lead, [{ id: null, cells: { name: `Bench ${round}`, kind: 'sme' } }]);
  const afterWrite = await medianOf(lead, actors, addActor);
  const unchanged = await medianOf(lead, actors);
  say(`${actors}: ${unchanged.toFixed(1)} ms; first read after a write ${afterWrite.toFixed(1)} ms`);
  say(`${directory}, signed in, for comparison: ${(await medianOf(lead, directory)).toFixed(1)} ms`);
  const report = (what: string, time: number, base: number): void =>
    say(`${what}: ${time.toFixed(1)} ms, × ${(time / base).toFixed(2)}`);

  const columns = questions.map(({ key }) => `reponse-amorcage-${key}`);
  const [number, choice, text] = [columns[1], columns[11], columns[25]];
  for (const [what, query] of Object.entries({
    'first page': '',
    [`all ${questions.length} answers shown`]: columns.map((id) => `colonne=${id}`).join('&'),
    'filtered by one answer, sorted by another': `${number}-min=300&tri=${text}`,
    'grouped by an answer': `groupe=${choice}`,
    'searched through the answers': 'q=capteurs+12',
    'sorted by rank, with the side panel': `tri=rang-jury&fiche=${ids[0]}`,
  }))
    report(what, await medianOf(manager, `${list}?${query}`), unchanged);

  // A redirection is not followed: that would be the first read.
  const examine = async (fields: Record<string, string>, round: number): Promise<void> => {
    const path = `${list}/selection/examen`;
    const id = ids[round] ?? '';
    const body = new URLSearchParams({
      ...fields,
      once: crypto.randomUUID(),
      list: `ligne=${id}`,
      seen: sha256(id),
    });
    const response = await manager.raw(path, { method: 'POST', body });
    if (!response.headers.get('location')?.endsWith('modifiees=1'))
      throw new Error(`${path}: ${response.status}`);
  };
  const writes: Record<string, (round: number) => Promise<unknown>> = {
    'a note': (round) => manager.post(`${list}/${ids[round]}/notes`, { note: 'À revoir' }),
    'a check': (round) => examine({ act: 'completude', outcome: 'complete' }, round),
    'a request': (round) => examine({ act: 'demande', reason: 'question', said: 'Quand ?' }, round),
    'a score': (round) => juror.score(ids[round] ?? '', { 'score-C1': '3', 'score-C2': '4' }),
  };
  for (const [what, write] of Object.entries(writes))
    report(`first read after ${what}`, await medianOf(manager, list, write), afterWrite);
  await source.close();
}
