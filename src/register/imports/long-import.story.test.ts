import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { journalPosition, verifyAll } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { forgetPlan, keepPlan, keptFromRows, takePlan } from './batches/kept-plan.actions.ts';
import { importRefusals, importStepsWords } from './steps.messages.ts';

const names = Array.from(
  { length: keptFromRows + 1 },
  (_one, rank) => `Z${sha256(String(rank)).slice(0, 12)}`,
);

onPeople(
  'a long import is whole or absent for those who read meanwhile, and can be undone',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const listed = async (): Promise<number> =>
      (await storedRows(world, 'register.actor', { state: 'listed' })).length;
    const before = await listed();
    const outdated = await judgeList(lead, ['Nom', ...names].join('\n'));
    await confirmImport(lead, await judgeList(lead, `Nom\n${names[0]}`));
    const preview = await confirmImport(lead, outdated);
    preview.shows(importRefusals.REGISTER_MOVED);
    assert.equal(
      await listed(),
      before + 1,
      'a plan kept in memory is not written once the register has changed',
    );

    const id = preview.path.split(/[/?]/)[3] ?? '';
    const written = Promise.withResolvers<void>();
    const connection = await world.source.acquire();
    world.source.release(connection);
    const { copy } = connection;
    connection.copy = (target, text) => {
      if (target.startsWith('register.field_value')) written.resolve();
      return copy.call(connection, target, text);
    };
    const confirming = confirmImport(lead, preview);
    await Promise.race([written.promise, confirming.then(() => assert.fail('no value was copied'))]);
    // On a server, the stories have one connection that no transaction shares.
    if (world.source.kind === 'pglite') assert.equal(await listed(), before + 1);
    const done = await confirming;

    assert.equal(await listed(), before + names.length);
    const rows = await storedRows(world, 'register.import_row', { import_id: id });
    assert.equal(new Set(rows.map((row) => row['actor_id'])).size, names.length);
    const sizes = sql`select from pg_class where oid = 'register.field_value'::regclass and reltuples >= ${names.length}`;
    assert.equal(
      (await sizes.execute(world.ctx.db)).rows.length,
      1,
      'the next pages are planned on the new sizes',
    );
    await lead.send(done.form(importStepsWords.undo), {});
    assert.equal(await listed(), before + 1);
    assert.equal((await verifyAll(world.ctx)).records.intact, true);
  },
);

onPeople(
  'a row that is ticked in a long preview is imported without reading the rows again',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const preview = await judgeList(lead, ['Nom', 'www.exemple.invalid', ...names].join('\n'));
    const id = preview.path.split(/[/?]/)[3] ?? '';
    const created = () => storedRows(world, 'register.import_row', { import_id: id, outcome: 'created' });
    assert.equal((await created()).length, names.length);
    await sqlOn(world, `update register.import_row set cells = '[""]' where import_id = $1`, [id]);
    await confirmImport(lead, preview, [2]);
    assert.equal(new Set((await created()).map((row) => row['actor_id'])).size, names.length + 1);
  },
);

onPeople('confirming a long list writes again only the rows that a tick changes', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const file = ['Nom', 'www.exemple.invalid', ...names, names[0], 'www.autre.invalid'].join('\n');
  const connection = await world.source.acquire();
  world.source.release(connection);
  const confirmed = async (ticked: number[], isKept: boolean) => {
    await connection.exec('savepoint before_import');
    const preview = await judgeList(lead, file);
    const id = preview.path.split(/[/?]/)[3] ?? '';
    const places = () => sqlOn(world, 'select line, ctid::text from register.import_row order by line');
    const before = await places();
    if (!isKept) forgetPlan(world.ctx, id);
    await confirmImport(lead, preview, ticked);
    const written = (await places())
      .filter(({ ctid }, at) => ctid !== before[at]?.ctid)
      .map(({ line }) => line);
    const rows = await sqlOn(
      world,
      `select line, cells, outcome, remarks, changes, a.slug, actor_id is null as alone
      from register.import_row left join register.actor as a on a.id = actor_id order by line`,
    );
    const counts = await sqlOn(world, 'select code, count, first_line from register.import_count order by 1');
    await connection.exec('rollback to before_import');
    return { written, stored: { rows, counts } };
  };
  for (const ticked of [[], [2]]) {
    const { written, stored } = await confirmed(ticked, true);
    assert.deepEqual(written, ticked);
    assert.equal(new Set(stored.rows.flatMap(({ slug }) => slug ?? [])).size, names.length + ticked.length);
    assert.deepEqual(stored, (await confirmed(ticked, false)).stored, 'as if it were planned again');
  }
});

onPeople('an import is not applied while a row names an organisation that does not exist', async (world) => {
  await judgeList(await world.enter('mandate/territory-lead'), 'Nom\nCorolle');
  const connection = await world.source.acquire();
  try {
    await connection.exec('savepoint draft');
    await assert.rejects(connection.exec(`update register.import set state = 'applied'`), {
      constraint: 'import_row_actor_id_fkey',
    });
    await connection.exec('rollback to draft');
  } finally {
    world.source.release(connection);
  }
});

onPeople(
  'a kept plan outlives what other modules do, and no write of people or the register',
  async (world) => {
    const plan = { rows: names };
    const takenAfter = async (...subjects: string[]) => {
      const { seq: since } = await journalPosition(world.ctx);
      for (const subject of subjects)
        await record(world.ctx, { event: 'thing.done', subject }, async () => ok(null));
      keepPlan(world.ctx, { importId: 'import', mandateId: 'mandate', since, plan });
      return takePlan(world.ctx, 'import', 'mandate');
    };
    assert.equal(
      (await takenAfter('network/member/1', 'register/import/1', 'council/sitting/1'))?.plan,
      plan,
    );
    assert.equal(await takenAfter('register/import/1', 'register/actor/1'), null);
    assert.equal(await takenAfter('register/import/1', 'people/person/1'), null);
  },
);
