// The data of the page benchmark: the example, grown to so many actors and awards, with as many units in the Sirene register as actors.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sql } from 'kysely';
import { loadExample } from '#app/example.ts';
import { played } from '#funding/example/example.ts';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { migrate } from '#kit/db/migrate.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { settleWords } from '#sirene/stock/import.actions.ts';
import { addJury, dossierSlug } from '../test/harness/jury-rows.ts';
import { manyUnits, stockCsv, unitColumns } from '../test/harness/stock-files.ts';
import { analyzeFilledTables } from '../test/harness/test-database.ts';
import { crowdVerbs, fileCrowd, readyTo } from '../test/ledger/crowd.ts';
import { openLedger } from '../test/ledger/open-ledger.ts';
import { insertActors } from './many-actors.ts';
import { importFile } from './stock-import.ts';

export interface Size {
  readonly actors: number;
  readonly awards: number;
}

/** A data folder, and the server that holds its database unless that is the embedded one. */
export interface Store {
  readonly folder: string;
  readonly databaseUrl: string | null;
}

/** Loads the example if it is not there, then adds what `to` has more than `from`. */
export async function grow({ folder, databaseUrl }: Store, from: Size, to: Size): Promise<void> {
  const ledger = await openLedger(databaseUrl ?? join(folder, 'database'));
  const ctx = { ...ledger.ctx, files: createDiskStore(join(folder, 'files')) };
  await migrate(ledger.source, new Date());
  await loadExample(ctx, () => {});
  if (from.actors === 0) await addAdvised(ctx);
  await addUnits(ctx, join(folder, 'units.csv'), to.actors);
  await journalled(ctx, async (tx) => {
    await insertActors(tx, from.actors, to.actors);
    await describeActors(tx, from.actors);
  });
  await analyzeFilledTables(ledger.source);
  for (let made = from.awards; made < to.awards; made += 200) {
    await addAwards(ctx, Math.min(200, to.awards - made));
    if (made === from.awards) await analyzeFilledTables(ledger.source);
  }
  await analyzeFilledTables(ledger.source);
  await ledger.source.close();
}

/** Rows written in SQL are sealed like any others, so that verifications are timed on intact data. */
export async function journalled(ctx: Ctx, work: (tx: Tx) => Promise<unknown>): Promise<void> {
  await record(ctx, { event: 'bench.filled', subject: 'register/bench' }, async (tx) => {
    await work(tx);
    return ok(null);
  });
}

/**
 * Thirty dossiers, of which one waits for its decision and one is labelled, with a commitment. Through forms, a committee would sit only days
 * after being convened, and an audit would open only a year after the label.
 */
async function addAdvised(ctx: Ctx): Promise<void> {
  await addJury(
    { ctx },
    Array.from({ length: 30 }, (_, rank) => [rank + 2, 2] as const),
  );
  await journalled(ctx, async (tx) => {
    await sql`update label.candidature set state = 'advised' where slug = ${dossierSlug(2)}`.execute(tx);
    await sql`update label.candidature set state = 'labelled_trial' where slug = ${dossierSlug(3)}`.execute(
      tx,
    );
    await sql`insert into evidence.commitment (id, subject, rank, wording_fr, owner, kind, mark, added_at, added_by)
      select gen_random_uuid(), 'label/candidature/' || id, 1, 'Ouvrir un lieu', 'La métropole', 'cash', 'S', now(), 'bench'
      from label.candidature where slug = ${dossierSlug(3)}`.execute(tx);
  });
}

async function addUnits(ctx: Ctx, path: string, count: number): Promise<void> {
  writeFileSync(path, stockCsv(unitColumns, manyUnits(count)));
  await importFile(ctx, path, '2026-11-01');
  await settleWords(ctx);
}

/** Gives the added actors the values behind their profiles; one in two joins an actor of the example, one in five has a figure. */
export async function describeActors(tx: Tx, first: number): Promise<void> {
  const added = sql`(select *, substr(slug, 7)::int as place from register.actor
    where case when slug ~ '^actor-[0-9]+$' then substr(slug, 7)::int >= ${first} end) as a`;
  await sql`insert into register.field_value (id, actor_id, field, content, source_id, mark, read_on, entered_at)
    select gen_random_uuid(), a.id, field, content, source_id, mark, current_date - place % 500, now()
    from ${added}, lateral (values ('name', to_jsonb(name)), ('kind', to_jsonb(kind)), ('layer', to_jsonb(layer)),
      ('commune', case when commune_code is not null then jsonb_build_object('name', commune, 'code', commune_code) end),
      ('domains', to_jsonb(domains[1])), ('active_from', to_jsonb(active_from)), ('summary_fr', to_jsonb(summary_fr))
    ) as one (field, content) where content is not null`.execute(tx);
  await sql`insert into register.relation (id, from_id, to_id, type, source_id, mark)
    select gen_random_uuid(), a.id, ids[1 + place / 2 % cardinality(ids)], 'member_of', source_id, mark
    from ${added}, (select array_agg(id order by slug) as ids from register.actor where slug !~ '^actor-') as example
    where place % 2 = 1 and ids is not null`.execute(tx);
  await sql`insert into register.actor_figure (id, actor_id, indicator_id, measure, kind, period, number, source_id, mark, read_on, entered_at)
    select gen_random_uuid(), a.id, model.indicator_id, model.measure, model.kind, model.period, place % 90, a.source_id, a.mark, current_date, now()
    from ${added}, (select * from register.actor_figure where number is not null order by rank limit 1) as model
    where place % 5 = 0`.execute(tx);
}

/** Loans, through the actions of the forms: eight in ten paid, one waiting for its order, one for its report. */
async function addAwards(ctx: Ctx, count: number): Promise<void> {
  const ids = await fileCrowd(ctx, count);
  const tenth = Math.floor(count / 10);
  await readyTo(ctx, 'report', ids.slice(0, tenth));
  await readyTo(ctx, 'order', ids.slice(tenth, 2 * tenth));
  const { pay } = await crowdVerbs(ctx);
  const approved = await readyTo(ctx, 'pay', ids.slice(2 * tenth));
  await Promise.all(approved.map(async (one) => played(await pay(one))));
}
