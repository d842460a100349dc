// A territory's site with many companies and twenty own columns, all filled.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { sql } from 'kysely';
import { type Database, type Tx, transact } from '#kit/db/database.ts';
import { openLedger } from '../test/ledger/open-ledger.ts';
import { addActors } from './many-actors.ts';
import { launch, type Program } from './peer-side.ts';
import { setUp } from './peer-totem.ts';

export interface TableSite {
  readonly program: Program;
  /** Of the lead's session. */
  readonly cookie: string;
}

const root = fileURLToPath(new URL('../', import.meta.url));

/** `col_1` is a text, `col_2` a choice, `col_3` a number, and so on in turn. */
const columnTypes = ['text', 'choice', 'number', 'date', 'choices', 'boolean', 'link'];
const columnCount = 20;

/** Starts the site of `folder`. It is set up and filled first, unless an earlier run did so. */
export async function startTableSite(
  folder: string,
  databaseUrl: string | null,
  count: number,
): Promise<TableSite> {
  const env = { LOG_LEVEL: 'warn', ...(databaseUrl && { DATABASE_URL: databaseUrl }) };
  const args = ['bin/totem.mjs', 'start', '--empty', '--data', folder];
  const start = (): Promise<Program> =>
    launch({ node: process.execPath, args, cwd: root, env, ready: '/readyz' });
  const cookieFile = `${folder}.cookie`;
  if (!existsSync(cookieFile)) {
    mkdirSync(folder, { recursive: true });
    const first = await start();
    const cookie = await setUp(first);
    await first.stop();
    const { ctx, source } = await openLedger(databaseUrl ?? join(folder, 'database'));
    await fill(ctx.writer, count);
    await source.close();
    writeFileSync(cookieFile, cookie);
  }
  return { program: await start(), cookie: readFileSync(cookieFile, 'utf8') };
}

async function fill(database: Database, count: number): Promise<void> {
  await addActors(database, 0, count);
  await transact(database, async (tx) => {
    // Without triggers, which would check and seal each of 400,000 cells.
    await sql`set local session_replication_role = replica`.execute(tx);
    await sql`insert into register.field_value (id, actor_id, field, content, source_id, mark, read_on, entered_at)
      select gen_random_uuid(), a.id, v.field, v.content, a.source_id, 'S', '2026-01-01', now() from register.actor as a,
        lateral (values ('name', to_jsonb(a.name)), ('kind', to_jsonb(a.kind)), ('summary_fr', to_jsonb(a.summary_fr)),
          ('commune', case when commune_code is not null then jsonb_build_object('name', commune, 'code', commune_code) end)
        ) as v (field, content) where v.content is not null`.execute(tx);
    await addColumns(tx);
  });
  await sql`vacuum analyze`.execute(database);
}

async function addColumns(tx: Tx): Promise<void> {
  await sql`insert into register.own_column (id, territory_id, key, name_fr, name_en, name_key, type, choices, public, position)
    select gen_random_uuid(), (select territory_id from register.actor limit 1), 'col_' || n, 'Colonne ' || n, 'Column ' || n,
      'colonne ' || n, type, case when type like 'choice%' then (
        select jsonb_agg(jsonb_build_object('code', 'c' || c, 'name', 'Choix ' || c, 'removed', false)) from generate_series(1, 6) as c
      ) else '[]' end, false, n
    from generate_series(1, ${columnCount}::int) as n,
      lateral (select (${columnTypes}::text[])[1 + (n - 1) % ${columnTypes.length}::int] as type) as one`.execute(
    tx,
  );
  await sql`insert into register.own_value (actor_id, field, value, at, mandate_id)
    select a.id, c.key, case c.type
        when 'text' then to_jsonb(translate(left(md5(drawn::text), 8), '0123456789', 'éiourstlmn') || ' ' || drawn % 100)
        when 'choice' then to_jsonb('c' || 1 + drawn % 6)
        when 'choices' then jsonb_build_array('c' || 1 + drawn % 3, 'c' || 4 + drawn / 3 % 3)
        when 'number' then to_jsonb((drawn % 100000)::text)
        when 'date' then to_jsonb((date '2015-01-01' + drawn % 4000)::text)
        when 'boolean' then to_jsonb((array['yes', 'no'])[1 + drawn % 2])
        else to_jsonb('https://' || a.slug || '.example/' || c.position) end,
      now(), (select id from people.mandate where role = 'territory_lead' limit 1)
    from register.actor as a, register.own_column as c, lateral (select abs(hashtext(a.slug || c.key) / 2) as drawn) as one
    order by a.id, c.key`.execute(tx);
}
