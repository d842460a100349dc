// A territory's site with many companies and twenty own columns, all filled, and their figures, contacts, dues and follow-ups.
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
  /** From the launch to the first answer of `/readyz`. */
  readonly startMs: number;
}

const root = fileURLToPath(new URL('../', import.meta.url));

/** `col_1` is a text, `col_2` a choice, `col_3` a number, and so on in turn. */
const columnTypes = ['text', 'choice', 'number', 'date', 'choices', 'boolean', 'link'];
const columnCount = 20;

const lead = sql`(select id from people.mandate where role = 'territory_lead' limit 1)`;

/** Of the figures and the memberships. */
export const filledYear = new Date().getFullYear() - 1;

/** Starts the site of `folder`. It is set up and filled first, unless an earlier run did so. */
export async function startTableSite(
  folder: string,
  databaseUrl: string | null,
  count: number,
  nodeOptions: readonly string[] = [],
): Promise<TableSite> {
  const env = { LOG_LEVEL: 'warn', ...(databaseUrl && { DATABASE_URL: databaseUrl }) };
  const args = [...nodeOptions, 'bin/totem.mjs', 'start', '--empty', '--data', folder];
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
  const began = performance.now();
  const program = await start();
  return { program, cookie: readFileSync(cookieFile, 'utf8'), startMs: performance.now() - began };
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
    await addFigures(tx);
    await addRecords(tx);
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
      now(), ${lead}
    from register.actor as a, register.own_column as c, lateral (select abs(hashtext(a.slug || c.key) / 2) as drawn) as one
    order by a.id, c.key`.execute(tx);
}

/** Every company has a headcount, one in two a turnover, one in ten a round, and one in fifty a second round. */
async function addFigures(tx: Tx): Promise<void> {
  await sql`insert into register.company_fact (id, actor_id, type, date, kind, cents, currency, euro_cents, number, separate,
      confidential, source_id, mark, read_on, mandate_id, entered_at)
    select gen_random_uuid(), a.id, type, date, f.kind, cents, case when cents is not null then 'EUR' end, cents, number, false,
      false, a.source_id, 'S', current_date, ${lead}, now()
    from register.actor as a, lateral (values
      (1, 'headcount', ${String(filledYear)}, null, null, 1 + a.rank % 400),
      (2, 'turnover', ${String(filledYear)}, null, 100000::bigint * (1 + a.rank % 9973), null),
      (10, 'round', ${`${filledYear - 2}-03`}, 'seed', 5000000::bigint * (1 + a.rank % 97), null),
      (50, 'round', ${`${filledYear}-06`}, 'series_a', 90000000::bigint * (1 + a.rank % 7), null)
    ) as f (one_in, type, date, kind, cents, number) where a.rank % one_in = 0`.execute(tx);
}

/** Every company has a main contact, one in four is a member, one in twenty has a follow-up, and as many a need. */
async function addRecords(tx: Tx): Promise<void> {
  await sql`insert into register.contact (id, actor_id, name, email, main)
    select gen_random_uuid(), id, 'Contact ' || left(md5(slug), 8) || ' (fictif)', 'contact@' || slug || '.example', true
    from register.actor`.execute(tx);
  await sql`insert into register.membership (id, territory_id, year, holder, actor_id, category, dues_cents, paid, announced)
    select gen_random_uuid(), territory_id, ${filledYear}::int, id, id, 'Catégorie ' || rank % 3, 10000 * (1 + rank % 9), rank % 8 = 0,
      case when rank % 8 = 0 then 'paid' else 'member' end
    from register.actor where rank % 4 = 0`.execute(tx);
  await sql`insert into register.dues_payment (id, membership_id, cents, is_balance)
    select id, id, dues_cents, true from register.membership where paid on conflict do nothing`.execute(tx);
  await sql`insert into register.note (id, actor_id, noted_on, body, mandate_id, due_on)
    select gen_random_uuid(), id, current_date, 'Rappeler', ${lead}, current_date + 30 + (rank % 300)::int
    from register.actor where rank % 20 = 1`.execute(tx);
  await sql`insert into register.need (id, actor_id, kind, public, ends_on, countries, at, mandate_id)
    select gen_random_uuid(), id, 'hiring', false, current_date + 120, '{}', now(), ${lead}
    from register.actor where rank % 20 = 2`.execute(tx);
}
