import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { newId } from '#kit/base/ids.ts';
import { nobody } from '#kit/context/viewer.ts';
import { erasePerson } from '#people/privacy/actions.ts';
import { searchSubjects } from '#people/privacy/subject.queries.ts';
import { peopleImportWords as w } from '#register/directory/persons/people-import.messages.ts';
import { personPaths } from '#register/directory/persons/rules.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { publishEvent } from '../../../../test/harness/community-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { applyPreview, join, uploadPeople } from '../../../../test/harness/subscriber-steps.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { personsPath } from '../contacts/paths.rules.ts';

const [table, statements] = ['register.subscriber', 'register.subscriber_statement'];
const [ada, bob] = ['ada@boite.example', 'bob@boite.example'];
const both = `Email;Nom;Tags\n${ada};Ada Aubel;\n${bob};Bob Bolvet;Jury\n`;

async function tryImport(team: Visitor, file: string, agreed = 'site'): Promise<SeenPage | null> {
  return applyPreview(team, await uploadPeople(team, personPaths.import, file, { agreed }));
}

/** Answers a function that undoes the import. */
async function imported(team: Visitor, file: string, agreed = 'site'): Promise<() => Promise<unknown>> {
  const done = (await tryImport(team, file, agreed)) ?? assert.fail('the file can be imported');
  return () => team.send(done.form(w.confirmUndo));
}

async function listed(world: World): Promise<string[]> {
  const rows = await storedRows(world, table);
  return rows.map((row) => `${row['name']}|${row['tags']}|${row['consent_source']}`).sort();
}

async function edit(
  world: World,
  team: Visitor,
  email: string,
  values: Record<string, string>,
): Promise<void> {
  await saveForm(team, `${personsPath}/${(await storedRow(world, table, { email }))['id']}/modifier`, values);
}

onPeople('undoing an import leaves its people as a second file gave them', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const undoFirst = await imported(team, both);
  const undoSecond = await imported(team, both.replace('Jury', 'Mentor'), 'event');
  await undoFirst();
  assert.deepEqual(await listed(world), ['Ada Aubel||import', 'Bob Bolvet|Mentor|import']);
  await storedRow(world, table, { email: ada, consent_text: 'Inscription à un événement' });
  await undoSecond();
  assert.deepEqual([await listed(world), await storedRows(world, statements)], [[], []]);
});

onPeople('a file that adds nothing is kept, and gives only the consent that it stated', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const undoFirst = await imported(team, both);
  await imported(team, `Email;Nom\n${ada};Ada Aubel\n`);
  await imported(team, `Email;Statut\n${bob};subscribed\n`, 'unknown');
  await undoFirst();
  assert.deepEqual(await listed(world), ['Ada Aubel||import', 'null||null']);
});

onPeople('an attendee’s yes outlasts the import that first gave her', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const undo = await imported(team, both);
  const path = `/territoire/evenements/${await publishEvent(team, {})}/import`;
  await applyPreview(team, await uploadPeople(team, path, `Nom;Email;Newsletter\nAda Aubel;${ada};oui\n`));
  await undo();
  assert.deepEqual(await listed(world), ['Ada Aubel||import']);
});

onPeople('neither the same file nor an undo takes back what was entered since', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const undo = await imported(team, both.replace('Aubel;', 'Aubel;Jury, Mentor'));
  await edit(world, team, bob, { tags: 'Presse', lastName: 'Robert Bolvet' });
  assert.equal(await tryImport(team, both.replace('Aubel;', 'Aubel;Jury, Mentor')), null);
  await saveForm(team, `${personPaths.tags}?selection=tout&q=aubel`, { added: 'Jury' });
  await join(world, { email: ada, firstName: 'Ada', lastName: 'Aubel' });
  await undo();
  assert.deepEqual(await listed(world), ['Ada Aubel|Jury|form', 'Robert Bolvet|Presse|null']);
  assert.deepEqual(await storedRows(world, statements), []);
});

onPeople(
  'two merged people keep the statements of both, and a removed consent stays removed',
  async (world) => {
    const team = await world.enter('mandate/territory-lead');
    const undoFirst = await imported(team, `Email;Nom;Tags\n${ada};Ada Aubel;Jury\n`);
    const undoSecond = await imported(team, `Email;Nom;Tags\na.aubel@boite.example;Ada Aubel;Mentor\n`);
    const { id } = await storedRow(world, table, { email: ada });
    const form = (await team.get(`${personsPath}/${id}/modifier`)).form('Enregistrer');
    const asked = await team.send(form, { email: 'a.aubel@boite.example' });
    await team.send(asked.form('Enregistrer'), { merges: true });
    await edit(world, team, 'a.aubel@boite.example', { consentText: '' });
    await undoFirst();
    assert.deepEqual(await listed(world), ['Ada Aubel|Mentor|null']);
    await undoSecond();
    assert.deepEqual(await listed(world), []);
  },
);

onPeople('an erasure and the end of the retention period delete the statements', async (world) => {
  await imported(await world.enter('mandate/territory-lead'), both);
  const [subject] = await searchSubjects(world.ctx, ada, false);
  await erasePerson(world.ctx, nobody, { id: subject?.id ?? '', once: 'erase-ada' });
  assert.deepEqual(await tablesWith(world, 'Aubel'), []);
  await storedRow(world, statements, {});
  world.at('2029-11-24T12:00:00Z');
  await runTask(world, 'retention.register.subscriber');
  assert.deepEqual(await tablesWith(world, 'Bolvet'), []);
});

onPeople('the imports that release 0.9 noted can be undone', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const cleo = 'cleo@boite.example';
  await imported(team, `${both.replace('Jury', 'Jury, Mentor')}${cleo};Cléo Carel;Presse, Jury\n`);
  const [first, second] = [newId(new Date('2026-10-01')), newId(new Date('2026-10-02'))];
  const added = { isNew: true, filled: ['name', 'consent'], tags: [] };
  const noted = {
    [ada]: { [first]: added },
    [bob]: {
      [first]: { ...added, tags: ['Jury'] },
      [second]: { isNew: false, filled: ['consentDay'], tags: ['Mentor'] },
    },
    [cleo]: { [first]: { isNew: false, filled: ['consent'], tags: ['Jury'] } },
  };
  await sqlOn(world, `delete from ${statements}`);
  await sqlOn(world, `update ${table} set imported = $1::text::jsonb -> email, consented_on = '2025-03-01'`, [
    JSON.stringify(noted),
  ]);
  const migration = readFileSync('migrations/2310-register-subscriber-statements.sql', 'utf8');
  await sqlOn(world, migration.slice(migration.indexOf('with person')));
  const undoLatest = async (): Promise<unknown> => {
    const forms = (await team.get(personPaths.import)).root.querySelectorAll('input[name=import]');
    return team.post(personsPath, { import: forms[0]?.attributes['value'] ?? '', act: 'people' });
  };
  await undoLatest();
  assert.deepEqual(await listed(world), [
    'Ada Aubel||import',
    'Bob Bolvet|Jury|import',
    'Cléo Carel|Presse,Jury|import',
  ]);
  assert.equal((await storedRow(world, table, { email: bob }))['consented_on'], null);
  await undoLatest();
  assert.deepEqual(await listed(world), ['Cléo Carel|Presse|null']);
});
