import assert from 'node:assert/strict';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { createColumn, createTerm } from './create.actions.ts';
import { actorFields, editFaults, storedActors } from './queries.ts';
import { writeFields } from './values.actions.ts';

onPeople('typed text is read, written over an import, shown, and undone', async (world) => {
  const { ctx } = world;
  const lead = await world.enter('mandate/territory-lead');
  const list = 'Nom,Type,Commune,Site,Domaines,Sigle\nAlgolab,PME,Brest,https://algolab.example,energy,ALG\n';
  await confirmImport(lead, await judgeList(lead, list));
  const acting = { id: exampleId('mandate/territory-lead'), organisationName: 'Équipe' };
  const author = { acting, at: ctx.now() };
  const inTransaction = async (work: Parameters<typeof record>[2]) => {
    const done = await record(
      { ...ctx, author: { kind: 'system', id: 'test', mandateId: null } },
      { event: 'actor.edited', subject: 'register/actors' },
      work,
    );
    assert.ok(done.ok);
    return done.value;
  };
  const named = (fr: string) => ({ fr, en: '' });
  await inTransaction(async (tx) => {
    for (const type of ['number', 'date', 'boolean', 'choices', 'link'] as const)
      await createColumn(tx, ctx, { label: named(type), type, choices: ['Or', 'R&D, essais'] }, author);
    await createTerm(tx, ctx, { field: 'domains', parent: 'health', label: named('Biotech') }, author);
    return createTerm(tx, ctx, { field: 'kind', parent: 'startup', label: named('Deeptech') }, author);
  });
  const fields = await actorFields(ctx);
  const cells = {
    name: ['Algo Lab', 'Algo Lab'],
    other_names: ['', ''],
    kind: ['deeptech', 'Deeptech'],
    commune: ['97400 Saint-Denis', 'Saint-Denis (974)'],
    position: ['45,1885 ; 5,7245', '45.1885, 5.7245'],
    layer: ['Hardware', 'Matériel'],
    domains: ['mobilite, BIOTECH', 'Mobilité ; Biotech'],
    active_from: ['2020', '2020'],
    website: ['', ''],
    inclusion: ['membre de Cap Mer', 'Membre de\u00a0: Cap Mer'],
    col_1: ['-12 345,50', '-12\u202f345,5'],
    col_2: ['31/12/2026', '31/12/2026'],
    col_3: ['OUI', 'Oui'],
    col_4: ['or ; R&D, essais', 'Or ; R&D, essais'],
    col_5: ['www.algolab.example/@a#b_(c)', 'https://www.algolab.example/@a#b_(c)'],
  };
  const field = (key: string) => fields.find((one) => one.key === key) ?? assert.fail(key);
  const stored = async () => (await storedActors(ctx, 'listed'))[0] ?? assert.fail('no actor');
  const first = await stored();
  const edits = Object.entries(cells).map(([key, [typed = '']]) => {
    const read = field(key).parse(typed);
    assert.ok(read.ok, key);
    return { actorId: first.id, key, value: read.value };
  });
  const changes = (await inTransaction(async (tx) =>
    ok(await writeFields(tx, ctx, edits, author)),
  )) as Awaited<ReturnType<typeof writeFields>>;
  const edited = await stored();
  for (const [key, [, shown]] of Object.entries(cells)) {
    const value = field(key).read(edited);
    assert.equal(field(key).show(value, 'fr').replace(/\s/g, ' '), shown?.replace(/\s/g, ' '), key);
    for (const lang of ['fr', 'en'] as const)
      assert.deepEqual(field(key).parse(field(key).show(value, lang), lang), ok(value), key);
  }
  assert.deepEqual(await inTransaction(async (tx) => ok(await writeFields(tx, ctx, edits, author))), []);
  const early = { actorId: first.id, key: 'active_until', value: '2019' };
  assert.equal((await editFaults(ctx, [early])).get(early)?.code, 'DATES_REVERSED');
  const refused = [
    ['name', ''],
    ['col_1', '1,234'],
    ['col_2', '31/02/2026'],
    ['col_4', 'Or, Argent'],
    ['col_5', 'javascript:alert(1)'],
    ['website', 'www.algolab.example/@a'],
    ['commune', 'Saint-Denis'],
  ].map(([key = '', text = '']) => field(key).parse(text));
  assert.deepEqual(
    refused.map((one) => !one.ok && one.refusals[0]?.code),
    [
      'REQUIRED',
      'NUMBER_AMBIGUOUS',
      'DATE_INVALID',
      'CHOICE_UNKNOWN',
      'WEBSITE_INVALID',
      'WEBSITE_INVALID',
      'COMMUNE_UNKNOWN',
    ],
  );

  const undo = changes.map((change) => ({ ...change, value: change.before }));
  await inTransaction(async (tx) => ok(await writeFields(tx, ctx, undo, author)));
  assert.deepEqual(await stored(), first);
});
