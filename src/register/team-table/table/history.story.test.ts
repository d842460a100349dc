import assert from 'node:assert/strict';
import { verifyRecords } from '#journal/verification.queries.ts';
import { undoDays } from '#people/public.ts';
import { findActor } from '#register/actors/actors/actor.queries.ts';
import { readFigures } from '#register/actors/figures/data/figures.queries.ts';
import { listedNames, saveForm } from '../../../../test/harness/actor-steps.ts';
import { addFact } from '../../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList, someSource } from '../../../../test/harness/import-steps.ts';
import { rowNames } from '../../../../test/harness/list-steps.ts';
import { mergeProfiles } from '../../../../test/harness/merge-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { columnWords } from '../columns/messages.ts';
import { archivedActors } from '../editing/queries.ts';
import { tableWords as words } from './messages.ts';

const table = '/territoire/acteurs';
const edit = '/acteurs/algolab/modifier';

async function start(world: World): Promise<Visitor> {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, 'Nom,Commune\nAlgolab,Brest\nBioxa,Rennes\n'));
  await saveForm(lead, '/territoire/colonnes/nouvelle', { nameFr: 'Suivi', type: 'text' });
  return lead;
}

onPeople('what is done in an actor’s own forms is in the history, and can be undone', async (world) => {
  const lead = await start(world);
  const before = await findActor(world.ctx, 'algolab');
  const edited = await saveForm(lead, edit, { commune: 'Sète', col_1: 'Relancé en été' });
  assert.match((await lead.get(`${table}/historique`)).text, /Algolab \(Commune\) : Brest → Sète/);
  assert.doesNotMatch((await world.visitor().get(edited.path)).body, /annulation|Relancé/);

  const found = async (query: string) => rowNames(await lead.get(`${table}?${query}`));
  assert.deepEqual(await found('q=ete+relance'), ['Algolab']);
  assert.deepEqual(await found('q=relance&commune=35238'), []);
  assert.deepEqual(await listedNames(lead, '/acteurs.json?q=relance'), []);

  const renamed = await saveForm(lead, '/acteurs/bioxa/modifier', { name: 'Bioxa 2', col_1: 'Zqx' });
  await lead.post('/acteurs/bioxa/archiver', {});
  await lead.submit(renamed, words.undo.fr);
  assert.ok(!(await lead.get(`${table}/historique`)).text.includes(words.skipped.fr('').slice(0, 25)));
  assert.deepEqual(await listedNames(lead), ['Algolab'], 'an undo leaves the profile archived');
  await lead.post('/acteurs/bioxa/restaurer', {});
  assert.deepEqual([await found('q=bioxa'), await found('q=zqx')], [['Bioxa'], []]);

  const undone = await lead.submit(edited, words.undo.fr);
  assert.ok(undone.path.startsWith('/acteurs/algolab?') && undone.text.includes(words.undone.fr));
  assert.deepEqual(await findActor(world.ctx, 'algolab'), before);
  assert.deepEqual(await found('q=relance'), []);

  await lead.submit(await lead.post('/acteurs/algolab/archiver', { reason: 'Partie' }), words.undo.fr);
  await lead.submit(
    await saveForm(lead, '/acteurs/nouveau', { name: 'Cobalt', kind: 'sme', col_1: 'x' }),
    words.undo.fr,
  );
  assert.deepEqual(await listedNames(lead), ['Algolab', 'Bioxa']);
  await lead.post('/acteurs/bioxa/archiver', {});
  await lead.submit(await lead.post('/acteurs/bioxa/restaurer', {}), words.undo.fr);
  assert.deepEqual(await listedNames(lead), ['Algolab']);

  await saveForm(lead, edit, { col_1: 'beaucoup' });
  const numbered = await saveForm(lead, edit, { col_1: '12' });
  await lead.submit(await lead.get('/territoire/colonnes/1/type?type=number'), columnWords.retype.fr);
  assert.ok(
    (await lead.submit(numbered, words.undo.fr)).text.includes(
      words.skipped.fr('Algolab (Suivi)').replace(/\s/g, ' '),
    ),
  );
});

onPeople('an undone addition leaves the archives too, unless a profile was merged into it', async (world) => {
  const lead = await start(world);
  const cobalt = await saveForm(lead, '/acteurs/nouveau', { name: 'Cobalt', kind: 'sme' });
  const twin = await saveForm(lead, '/acteurs/nouveau', { name: 'Delta', kind: 'sme' });
  await saveForm(lead, '/acteurs/nouveau', { name: 'Delta', kind: 'sme', distinct: 'yes' });
  await mergeProfiles(lead, ['delta', 'delta-2'], 'Delta');
  for (const slug of ['cobalt', 'delta']) await lead.post(`/acteurs/${slug}/archiver`, {});
  for (const added of [cobalt, twin]) await lead.submit(added, words.undo.fr);
  assert.deepEqual(
    (await archivedActors(world.ctx)).map((one) => one.slug),
    ['delta'],
  );
});

onPeople('an undone headcount gets its source back, be it a fact or a figure', async (world) => {
  const lead = await start(world);
  const year = world.ctx.now().getFullYear() - 1;
  await addFact(lead, 'algolab', 'headcount', { date: String(year), value: '12', title: 'Rapport annuel' });
  const texts = {
    nameFr: 'Emplois salariés',
    definitionFr: 'Salariés.',
    countedFr: 'Tous les sites.',
    unitFr: 'emplois',
  };
  await lead.post('/acteurs/indicateurs/nouveau', {
    ...someSource,
    ...texts,
    measure: 'number',
    kind: 'over_year',
  });
  const figure = { indicator: 'emplois-salaries', period: String(year), value: '7', title: 'Enquête' };
  await lead.post('/acteurs/bioxa/chiffres/nouveau', { ...someSource, ...figure });
  const { rows } = JSON.parse((await lead.get(`${table}/lignes.json`)).body);
  const ids: string[] = rows.map((row: { id: string }) => row.id);
  const shown = async () => {
    const held = await readFigures(world.ctx, 'team', ids);
    return ids.map((id) =>
      held.get(id)?.years[0]?.shown.map(({ content, source, code }) => [content, source.title, code]),
    );
  };
  const before = await shown();
  assert.deepEqual(
    before.map((figures) => figures?.[0]?.[1]),
    ['Rapport annuel', 'Enquête'],
  );
  const undos: string[] = [];
  for (const text of ['99', '']) {
    const [first, second] = await rowsOf(lead);
    const cells = { [`headcount_${year}`]: text };
    undos.unshift((await save(lead, [first, cells], [second, cells])).undo ?? assert.fail(text));
  }
  assert.notDeepEqual(await shown(), before);
  await lead.post('/acteurs/bioxa/archiver', {});
  for (const undo of undos) await lead.post(undo, {});
  assert.deepEqual(await shown(), before);
});

onPeople('earlier values and removed columns go with an erasure, or after their period', async (world) => {
  const lead = await start(world);
  const stored = async () =>
    JSON.stringify(
      await sqlOn(
        world,
        'select cells from register.change union all select value from register.own_value union all select choices from register.own_column',
      ),
    );
  const [editor] = await sqlOn(world, `select id, name from people.person where name like 'Contributeur 1%'`);
  await saveForm(lead, '/territoire/colonnes/nouvelle', {
    nameFr: 'Rang',
    type: 'choice',
    choices: 'Zqxchoix',
  });
  await saveForm(lead, '/territoire/colonnes/nouvelle', { nameFr: 'Note', type: 'text' });
  await saveForm(lead, edit, { col_1: `Vu par ${editor?.['name']}` });
  await saveForm(lead, '/acteurs/bioxa/modifier', {
    col_1: 'Zqxretire',
    col_2: 'choice_1',
    col_3: 'Zqxancien',
  });
  await saveForm(lead, '/acteurs/bioxa/modifier', { col_3: 'Actuel' });
  for (const number of [1, 2])
    await lead.submit(await lead.get(`/territoire/colonnes/${number}/suppression`), columnWords.remove.fr);
  assert.match(await stored(), /Contributeur/);
  const administrator = await world.enter('mandate/administrator');
  await administrator.post(`/donnees-personnelles/${editor?.['id']}/effacement`, { confirm: 'yes' });
  assert.doesNotMatch(await stored(), /Contributeur/);

  const began = world.ctx.now().getTime();
  const keptAfter = async (days: number) => {
    world.at(new Date(began + days * 86_400_000).toISOString());
    await runTask(world, 'retention.history');
    return [...new Set((await stored()).match(/Zqx\w+|Actuel/g))].sort();
  };
  assert.deepEqual(await keptAfter(undoDays - 1), ['Actuel', 'Zqxancien', 'Zqxchoix', 'Zqxretire']);
  assert.deepEqual(await keptAfter(undoDays + 1), ['Actuel']);
  assert.deepEqual((await verifyRecords(world.ctx)).faults, []);
});

onPeople('the table sorts numbers in names by value, and the public list keeps its order', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, 'Nom,Commune\nZèbre 30,Brest\nZèbre 9,Rennes\n'));
  assert.deepEqual(rowNames(await lead.get(table)), ['Zèbre 9', 'Zèbre 30']);
  assert.deepEqual(rowNames(await lead.get(`${table}?tri=-name`)), ['Zèbre 30', 'Zèbre 9']);
  assert.deepEqual(await listedNames(lead), ['Zèbre 30', 'Zèbre 9']);
});

onPeople('a change names its columns when it has one or two', async (world) => {
  const lead = await start(world);
  const { path } = await saveForm(lead, edit, { col_1: 'Relancé' });
  const told = await lead.get(`${table}?${path.split('?')[1]}`);
  assert.match(told.text, /1 cellule modifiée\. Colonne : Suivi\./);
  await saveForm(lead, edit, { name: 'Algolab 2', col_1: 'Vu' });
  await saveForm(lead, edit, { name: 'Algolab 3', col_1: 'Revu', commune: 'Sète' });
  const { text } = await lead.get(`${table}/historique`);
  assert.deepEqual(text.match(/Colonnes? : [^.]+/g), ['Colonnes : Nom, Suivi', 'Colonne : Suivi']);
});
