// The three databases on which stories begin, each with so many more companies.
import { statSync } from 'node:fs';
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import type { Tx } from '#kit/db/database.ts';
import { migrate } from '#kit/db/migrate.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { fixedDate } from '../../test/harness/fixed-date.ts';
import {
  analyzeFilledTables,
  cachedArchive,
  openInThread,
  preparedArchive,
} from '../../test/harness/test-database.ts';
import { exampleArchive, type Story, worldOn } from '../../test/harness/world.ts';
import { insertActors } from '../many-actors.ts';
import { describeActors, journalled } from '../pages-data.ts';

/** In the empty database, the companies belong to this territory, which does not exist. */
const absentTerritory = '01936000-0000-7000-8000-000000000002';
const editedActor = '01936000-0000-7000-9000-000000000001';

export async function openGrown(content: Story['content'], size: number): Promise<ConnectionSource> {
  const template = await (content === 'example' ? exampleArchive() : preparedArchive());
  const version = sha256(`${template} ${statSync(template).mtimeMs}`).slice(0, 16);
  const archive = await cachedArchive(
    `grown-${content}-${size}-${version}`,
    async () => template,
    (source) => grow(source, content, size),
  );
  const source = await openInThread(archive);
  await migrate(source, fixedDate);
  return source;
}

async function grow(source: ConnectionSource, content: Story['content'], size: number): Promise<void> {
  await migrate(source, fixedDate);
  const { ctx } = worldOn(source, { example: false, sandbox: false });
  if (content === 'people') await loadPeopleExample(ctx);
  await journalled(ctx, async (tx) => {
    if (content === 'empty')
      await sql`insert into people.organisation (id, slug, name, kind)
        values (${absentTerritory}, 'bench', 'Bench', 'territory')`.execute(tx);
    // Triggers seal each row, for the verifications. They are slow on tables that were never analysed.
    if (content !== 'example') await sql`set local session_replication_role = replica`.execute(tx);
    await insertActors(tx, 0, size, 'startup');
    await describeActors(tx, 0);
    await addFacts(tx);
    await sql`set local session_replication_role = origin`.execute(tx);
  });
  await withoutTriggers(source, `delete from people.organisation where id = '${absentTerritory}'`);
  await analyzeFilledTables(source);
}

/** Every company has a headcount, one in two a turnover, and one in three a round. */
async function addFacts(tx: Tx): Promise<void> {
  await sql`insert into register.company_fact (id, actor_id, type, date, kind, cents, currency, euro_cents, number, separate,
      confidential, source_id, mark, read_on, entered_at)
    select gen_random_uuid(), a.id, type, date, f.kind, cents, case when cents is not null then 'EUR' end, cents, number, false,
      false, a.source_id, 'S', '2026-11-01', '2026-11-01'
    from register.actor as a, lateral (values
      (1, 'headcount', '2025', null, null, 1 + a.rank % 90),
      (2, 'turnover', '2025', null, 100000::bigint * (1 + a.rank % 9973), null),
      (3, 'round', (2016 + a.rank % 10) || '-03', 'seed', 5000000::bigint * (1 + a.rank % 97), null)
    ) as f (one_in, type, date, kind, cents, number) where a.slug ~ '^actor-[0-9]+$' and a.rank % one_in = 0`.execute(
    tx,
  );
}

/** Gives the companies of the empty database to its first territory. False while it has none. */
export async function adoptCompanies(source: ConnectionSource): Promise<boolean> {
  const connection = await source.acquire();
  const { rows } = await connection
    .query(`select id from people.organisation where kind = 'territory' limit 1`, [])
    .finally(() => source.release(connection));
  const [territory] = rows as { id: string }[];
  if (!territory) return false;
  await withoutTriggers(
    source,
    `update register.actor set territory_id = '${territory.id}' where territory_id = '${absentTerritory}';
     analyze register.actor (territory_id)`,
  );
  return true;
}

function withoutTriggers(source: ConnectionSource, statements: string): Promise<void> {
  return execute(
    source,
    `set session_replication_role = replica; ${statements}; reset session_replication_role`,
  );
}

export async function execute(source: ConnectionSource, statements: string): Promise<void> {
  const connection = await source.acquire();
  await connection.exec(statements).finally(() => source.release(connection));
}

/** The write before each timing: a company gets another name and another year. */
export async function editCompany(ctx: Ctx): Promise<void> {
  await record(ctx, { event: 'actor.edited', subject: `register/actor/${editedActor}` }, async (tx) => {
    await sql`update register.actor set name = 'Nova ' || left(md5(name), 8), active_from = (2005 + abs(hashtext(name) % 19))::text
      where id = ${editedActor}`.execute(tx);
    return ok(null);
  });
}
