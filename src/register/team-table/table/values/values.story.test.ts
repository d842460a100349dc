import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { valueRows } from '#register/actors/search/value-rows.queries.ts';
import { saveForm } from '../../../../../test/harness/actor-steps.ts';
import { addFact } from '../../../../../test/harness/fact-steps.ts';
import { importStockText } from '../../../../../test/harness/import-stock-text.ts';
import { mergeProfiles, separateProfile } from '../../../../../test/harness/merge-steps.ts';
import { sqlOn } from '../../../../../test/harness/other-file.ts';
import { stockCsv, unitColumns, unitRow } from '../../../../../test/harness/stock-files.ts';
import { storedRows } from '../../../../../test/harness/stored.ts';
import { rowsOf, save, undo } from '../../../../../test/harness/table-steps.ts';
import { onPeople, story } from '../../../../../test/harness/world.ts';
import { cellText } from '../columns.rules.ts';
import { readActors, readTableFields } from '../rows.queries.ts';
import { inNameOrder } from './listed-ranks.queries.ts';
import { cellsByRank, loadColumn } from './queries.ts';
import { largeChangeWatcher, largeTables, loadColumns, loadTable } from './warm-up.queries.ts';

const table = '/territoire/acteurs';

/** Answers the keys of the columns in which some row has a value. */
async function assertColumnsMatchRows(ctx, when: string): Promise<string[]> {
  const fields = await readTableFields(ctx);
  const keys = fields.map((field) => field.key);
  const actors = await readActors(ctx, { ranks: await inNameOrder(ctx) }, keys);
  const statuses = keys.flatMap((key) => (/^member_\d+$/.test(key) ? key.replace('_', 'ship_') : []));
  const reads = [
    ...fields.map((field) => [
      field.key,
      (actor) => `${field.read(actor) ?? ''}${cellText(field, actor, 'fr')}`,
    ]),
    ...statuses.map((key) => [key, (actor) => String(actor.values[key])]),
  ];
  const filled: string[] = [];
  for (const [key, read] of reads) {
    const cellAt = await cellsByRank(ctx, key, 'test', read);
    const differing = actors.filter((actor) => cellAt(actor.rank) !== read(actor));
    assert.deepEqual(
      differing.map((actor) => [actor.slug, cellAt(actor.rank)]),
      differing.map((actor) => [actor.slug, read(actor)]),
      `${key} ${when}`,
    );
    if (actors.some((actor) => read(actor) !== '')) filled.push(key);
  }
  return filled;
}

async function addColumn(world, key: string, isPublic = false) {
  await sqlOn(
    world,
    `insert into register.own_column (id, territory_id, key, name_fr, name_en, name_key, type, choices, public, position)
      values (gen_random_uuid(), register.main_territory(), '${key}', '${key}', '${key}', '${key}', 'text', '[]', ${isPublic}, 90)`,
  );
}

story(
  'every cached column says what the rows say, whatever was merged, repeated or undone',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const ctx = { db: world.ctx.db, now: world.ctx.now };
    await addColumn(world, 'col_90');
    await addColumn(world, 'col_91', true);
    await saveForm(lead, '/territoire/taxonomie/types/nouveau', { nameFr: 'Deeptech', kind: 'startup' });
    const names = ['Zeta 30', 'Zeta 9', 'Zeta 100', 'Zeta double'];
    await save(lead, ...names.map((name) => [null, { name, kind: 'Start-up' }]));
    await save(lead, [null, { name: 'Ypsilon', kind: 'PME', siren: '732829320' }]);
    await assertColumnsMatchRows(ctx, 'at first');
    const unit = unitRow({ siren: '732829320', trancheEffectifsUniteLegale: '02' });
    assert.ok((await importStockText(world.ctx, stockCsv(unitColumns, [unit]))).result.ok);

    const rows = await rowsOf(lead, 'name-contient=zeta');
    assert.deepEqual(
      rows.map((row) => row.cells.name),
      ['Zeta 9', 'Zeta 30', 'Zeta 100', 'Zeta double'],
    );
    const typed = await save(
      lead,
      [
        rows[0],
        {
          col_90: 'a "qwxz"\\ é',
          col_91: 'Kjvw',
          kind: 'Deeptech',
          headcount_2025: '10-19',
          position: '45.2, 5.7',
        },
      ],
      [
        rows[1],
        { contact_email: 'a@zeta.example', commune: 'Sète', headcount_2026: '7', member_2026: 'oui' },
      ],
      [rows[2], { turnover_2025: '1000', raised_2025: '9000', member_2025: 'oui', dues_2025: '120' }],
      [
        rows[3],
        { col_90: 'du double', contact: 'Ana (fictive)', headcount_2025: '4', turnover_2025: '2000' },
      ],
    );
    assert.deepEqual(
      typed.rows.flatMap((row) => Object.entries(row.faults)),
      [],
    );
    await addFact(lead, 'zeta-100', 'turnover', { date: '2025', value: '1500' });
    await addFact(lead, 'zeta-100', 'round', { date: '2025-03', value: '4000' });
    await addFact(lead, 'zeta-9', 'round', { date: '2023-03', value: '4000' });
    await addFact(lead, 'zeta-9', 'round', { date: '2025-03', value: '5000' });
    await mergeProfiles(lead, ['zeta-100', 'zeta-double'], 'Zeta 100');
    const filled = await assertColumnsMatchRows(ctx, 'after edits');
    const expected = [
      'col_90',
      'position',
      'inclusion',
      'headcount_brackets',
      'raised_2025',
      'contact',
      'dues_2025',
    ];
    assert.deepEqual(
      expected.filter((key) => !filled.includes(key)),
      [],
    );
    await assertColumnsMatchRows({ ...ctx, db: ctx.db.withTables() }, 'loaded again');
    const found = async (query: string) => (await rowsOf(lead, query)).map((row) => row.cells.name);
    assert.deepEqual(await found('col_90-contient=double'), ['Zeta 100']);
    assert.deepEqual(await found('q=QWXZ+kjvw'), ['Zeta 9']);

    const [held] = (await valueRows(ctx)).filter(({ id }) => id === rows[0]?.id);
    assert.deepEqual(
      [held?.values.col_91, held?.values.col_90],
      ['Kjvw', undefined],
      'the directory holds no private column',
    );

    await separateProfile(lead, 'zeta-double');
    await undo(lead, typed);
    await assertColumnsMatchRows(ctx, 'after an undo');
  },
);

onPeople('a large register is loaded ahead, and read, edited and undone in batches', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const ctx = { db: world.ctx.db, now: world.ctx.now };
  const { writer } = world.ctx;
  await addColumn(world, 'col_90');
  await save(lead, [null, { name: 'Atelier 0', kind: 'PME', col_90: 'aucun' }]);
  const hasChangedMuch = largeChangeWatcher();
  assert.deepEqual([await hasChangedMuch(ctx), await hasChangedMuch(ctx)], [true, false]);
  assert.deepEqual(await largeTables(ctx), []);

  await sql`set local session_replication_role = replica`.execute(writer);
  await sql`insert into register.actor (id, slug, name, kind, source_id, mark)
    select md5(n::text)::uuid, 'a-' || n, 'Atelier ' || n, 'sme', source_id, 'S'
    from generate_series(1, 5100) as n, (select source_id from register.actor limit 1) as one`.execute(
    writer,
  );
  await sql`insert into register.own_value (actor_id, field, value, at, mandate_id)
    select md5(n::text)::uuid, 'col_90', to_jsonb(case when n <= 2100 then 'tôt' else 'tard' end), at, mandate_id
    from generate_series(1, 5100) as n, (select at, mandate_id from register.own_value limit 1) as one`.execute(
    writer,
  );
  await sql`set local session_replication_role = origin`.execute(writer);
  await sql`analyze register.actor, register.own_value`.execute(writer);
  await save(lead, [null, { name: 'Atelier 9999', kind: 'PME' }]);
  assert.equal(await hasChangedMuch(ctx), true);

  const tables = await largeTables(ctx);
  for (const steps of [...tables.map(loadTable), loadColumns(tables)]) await Array.fromAsync(steps);
  // A write without the journal does not show in a column that is loaded already.
  await sql`savepoint unseen`.execute(writer);
  await sql`set local session_replication_role = replica`.execute(writer);
  await sql`delete from register.own_value`.execute(writer);
  const { texts } = await loadColumn(ctx, 'col_90');
  await sql`rollback to savepoint unseen`.execute(writer);
  assert.equal(texts.count, 4, 'equal values are kept once');

  const block = async (query: string) => JSON.parse((await lead.get(`${table}/lignes.json?${query}`)).body);
  const late = await block('col_90-contient=tard');
  assert.deepEqual([late.total, late.rows[0].cells.name], [3000, 'Atelier 2101']);

  await saveForm(lead, `${table}/selection/valeur?selection=tout&col_90-contient=tot&champ=col_90`, {
    value: 'tard',
  });
  const [change] = (await storedRows(world, 'register.change')).filter(({ counts }) => counts.edited);
  assert.deepEqual([change.counts, (await block('col_90-contient=tard')).total], [{ edited: 2100 }, 5100]);
  await lead.post(`${table}/annulation`, { change: change.id });
  assert.equal((await block('col_90-contient=tot')).total, 2100);
});
