// The team's table on PostgreSQL: a saved cell and a paste as ratios to the actor list, and the memory of exports above idle.
// Options: ACTORS (2000,20000), ROUNDS (9).
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { sql } from 'kysely';
import { type AppParts, contextOf, createApp } from '#app/app.ts';
import { exampleId } from '#kit/base/ids.ts';
import { nobody } from '#kit/context/viewer.ts';
import { type Database, openDatabase } from '#kit/db/database.ts';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { openServer } from '#kit/db/server-source.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { gatherAssets } from '#kit/http/assets.ts';
import { createLive } from '#kit/live/live.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import type { GridAnswer, GridRow } from '#register/team-table/table/grid.rules.ts';
import { cellsNow } from '../test/harness/table-steps.ts';
import { Visitor } from '../test/harness/visitor.ts';
import { freshDatabase, postgresServer } from '../test/postgres/server.ts';
import { quantile } from './load.ts';
import { addActors } from './many-actors.ts';

const table = '/territoire/acteurs';
const sizes = (process.env['ACTORS'] ?? '2000,20000').split(',').map(Number);
const rounds = Number(process.env['ROUNDS'] ?? 9);

/** The team's table: a saved cell and a paste against the list of actors, and the memory of an export and of a publication. ACTORS=500 ROUNDS=3 narrow it. */
export async function benchActorTable(say: (line: string) => void): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  const server = await postgresServer();
  const source = await (server
    ? openServer(await freshDatabase(server))
    : openPglite({ folder: join(folder, 'database'), template: null }));
  await migrate(source, new Date());
  const parts: AppParts = {
    database: openDatabase(source),
    now: () => new Date(),
    files: createDiskStore(join(folder, 'files')),
    live: createLive(),
    log: (line) => say(JSON.stringify(line)),
    assets: gatherAssets(new URL('../src/app/client.ts', import.meta.url)),
    demo: true,
    example: true,
    publicUrl: 'http://localhost:3000',
  };
  await loadPeopleExample({
    ...contextOf(parts, nobody),
    author: { kind: 'system', id: 'example', mandateId: null },
  });
  const lead = new Visitor(createApp(parts));
  await lead.post('/entrer-comme', { mandate: exampleId('mandate/territory-lead') });
  for (const [step, size] of sizes.entries()) {
    await fill(parts.database, sizes[step - 1] ?? 0, size);
    // The caches follow the journal, which the filling does not write.
    await save(lead, [{ id: null, cells: { name: `Bench ${size}`, kind: 'sme' } }]);
    const label = `${size} actors, ${server ? 'PostgreSQL' : 'embedded'}`;
    say(`${label}: ${await writeRatios(lead)}`);
    for (const path of [`${table}.csv`, `${table}.xlsx`, '/acteurs.csv'])
      say(`${label}: peak live memory of ${path}: ${await exportMegabytes(lead, path)} MB`);
    say(`${label}: peak live memory of a publication: ${await publicationMegabytes(lead)} MB`);
  }
  await source.close();
  await server?.stop();
  rmSync(folder, { recursive: true, force: true });
}

async function fill(database: Database, first: number, count: number): Promise<void> {
  await addActors(database, first, count);
  await sql`insert into register.field_value (id, actor_id, field, content, source_id, mark, read_on, entered_at)
    select gen_random_uuid(), a.id, v.field, to_jsonb(v.content), a.source_id, 'S', '2026-01-01', now() from register.actor as a,
      lateral (values ('name', a.name), ('kind', a.kind), ('summary_fr', a.summary_fr)) as v (field, content)
    where not exists (select from register.field_value where actor_id = a.id)`.execute(database);
  await sql`analyze`.execute(database);
}

/** What each row's cells last showed, by the row's id. */
const shown = new Map<string | null, GridRow['cells']>();

export async function save(
  lead: Visitor,
  typed: readonly { readonly id: string | null; readonly cells: Readonly<Record<string, string>> }[],
): Promise<void> {
  const rows = typed.map(({ id, cells }) => ({
    id,
    cells: Object.entries(cells).map(([column, text]) => ({ column, text, seen: shown.get(id)?.[column] })),
  }));
  const { body } = await lead.post(`${table}/cellules.json`, {
    rows: JSON.stringify(rows),
    once: randomUUID(),
  });
  const answer = JSON.parse(body) as GridAnswer;
  if (!answer.undo || answer.rows.some((row) => Object.keys(row.faults).length > 0))
    throw new Error(`not saved: ${body.slice(0, 300)}`);
  for (const { row } of answer.rows) if (row) shown.set(row.id, { ...shown.get(row.id), ...row.cells });
}

async function median(work: (round: number) => Promise<unknown>): Promise<number> {
  const times: number[] = [];
  for (let round = 0; round < rounds + 2; round += 1) {
    const began = performance.now();
    await work(round);
    times.push(performance.now() - began);
  }
  return quantile(times.slice(2), 0.5);
}

async function writeRatios(lead: Visitor): Promise<string> {
  const { rows } = JSON.parse((await lead.get(`${table}/lignes.json`)).body) as { rows: GridRow[] };
  const headcount = `headcount_${new Date().getFullYear() - 1}`;
  for (const { id } of rows)
    shown.set(id, await cellsNow(lead, id, ['website', 'commune', 'active_from', headcount]));
  const website = (): string => `https://${randomUUID()}.example`;
  const list = await median((round) => lead.get(`/acteurs?n=${round}`));
  const cell = await median((round) =>
    save(lead, [{ id: rows[round]?.id ?? '', cells: { website: website() } }]),
  );
  const paste = await median((round) => {
    const cells = (): Record<string, string> => ({
      website: website(),
      commune: round % 2 ? 'Brest' : 'Sète',
      active_from: String(1950 + round),
      [headcount]: String(round),
    });
    return save(
      lead,
      rows.map(({ id }) => ({ id, cells: cells() })),
    );
  });
  const block = await median(() => lead.get(`${table}/lignes.json`));
  const sorted = await median(() => lead.get(`${table}/lignes.json?tri=commune`));
  const ratio = (time: number): string => `× ${(time / list).toFixed(1)}`;
  return (
    `list ${list.toFixed(1)} ms; a saved cell ${ratio(cell)} (target 2); ${rows.length * 4} pasted cells ${ratio(paste)} (target 50); ` +
    `the grid's first rows ${ratio(block)}, sorted by town ${ratio(sorted)}`
  );
}

let collect: (() => void) | undefined;

function live(): number {
  setFlagsFromString('--expose-gc');
  collect ??= runInNewContext('gc') as () => void;
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** What publishing a version of the register holds beyond the idle process, measured after a collection every 200 ms. */
async function publicationMegabytes(lead: Visitor): Promise<string> {
  await (await lead.raw('/acteurs/chiffres.csv')).arrayBuffer();
  const idle = live();
  let peak = idle;
  const timer = setTimeout(() => {
    peak = Math.max(peak, live());
    timer.refresh();
  }, 200);
  const page = await lead
    .post('/donnees/registre', { once: randomUUID() })
    .finally(() => clearTimeout(timer));
  if (!/^\/donnees\/registre\/\d+$/.test(page.path)) throw new Error(`not published: ${page.status}`);
  return ((peak - idle) / 1e6).toFixed(1);
}

/** What an export holds beyond the idle process, measured after a collection each time that 32 kB more of the file are read. */
async function exportMegabytes(lead: Visitor, path: string): Promise<string> {
  await (await lead.raw(`${path}?selection=page&q=bench`)).arrayBuffer();
  const idle = live();
  let peak = idle;
  let unmeasured = Number.POSITIVE_INFINITY;
  for await (const piece of (await lead.raw(path)).body ?? []) {
    unmeasured += piece.length;
    if (unmeasured < 32_000) continue;
    peak = Math.max(peak, live());
    unmeasured = 0;
  }
  return ((peak - idle) / 1e6).toFixed(1);
}
