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
import { keepPlan, keptFromRows, takePlan } from './batches/kept-plan.actions.ts';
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
    assert.equal(await takenAfter('network/member/1', 'register/import/1', 'council/sitting/1'), plan);
    assert.equal(await takenAfter('register/import/1', 'register/actor/1'), null);
    assert.equal(await takenAfter('register/import/1', 'people/person/1'), null);
  },
);
