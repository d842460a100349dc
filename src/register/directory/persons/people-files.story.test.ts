import assert from 'node:assert/strict';
import { uploadWords } from '#kit/imports/messages.ts';
import { questionName } from '#kit/imports/questions.ts';
import { refusalsImportPath } from '#register/community/contacts/paths.rules.ts';
import { publishEvent } from '../../../../test/harness/community-steps.ts';
import { listFixture } from '../../../../test/harness/import-file.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import {
  applyPreview,
  join,
  mailEverybody,
  uploadPeople,
} from '../../../../test/harness/subscriber-steps.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { peopleImportWords as w } from './people-import.messages.ts';
import { personPaths } from './rules.ts';

const table = 'register.subscriber';
const at = (mailbox: string): string => `${mailbox}@boite.example`;

function preview(team: Visitor, name: string, answers = {}): Promise<SeenPage> {
  return uploadPeople(team, personPaths.import, listFixture(`people/${name}`), {
    agreed: 'site',
    ...answers,
  });
}

async function apply(team: Visitor, page: SeenPage): Promise<void> {
  assert.ok(await applyPreview(team, page), page.text);
}

async function listed(world: World): Promise<string[]> {
  return (await storedRows(world, table))
    .map((row) => `${row['email']} ${row['name']} ${row['tags']}`)
    .sort();
}

onPeople('those who refuse in a form’s answers or in Substack get no mailing', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const question = questionName('refusal', 'je souhaite recevoir les actualites de val tech');
  const asked = await preview(team, 'form-answers.csv');
  assert.ok(asked.root.querySelector(`[name=${question}]`));
  assert.equal(await applyPreview(team, asked), null);
  await apply(team, await preview(team, 'form-answers.csv', { [question]: 'yes' }));
  await apply(team, await preview(team, 'substack.csv'));
  assert.deepEqual((await mailEverybody(world, team, 'Un')).sort(), [at('remi'), at('sacha')]);
});

onPeople('a column that a list of attendees leaves unread can be named as refusals', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const path = `/territoire/evenements/${await publishEvent(team, {})}/import`;
  const file = `Nom;Email;Q4\nAnne Aubel;${at('a')};non\nBruno Bolvet;${at('b')};oui\n`;
  const answers = {
    [questionName('column', 'q4')]: 'mail_refusal',
    [questionName('refusal-value', 'q4', '#no')]: 'objected',
    [questionName('refusal-value', 'q4', '#yes')]: 'allowed',
    [questionName('subscribes', 'q4')]: 'yes',
  };
  await apply(team, await uploadPeople(team, path, file, answers));
  await storedRow(world, 'people.mail_refusal', { status: 'objected' });
  assert.deepEqual(await mailEverybody(world, team, 'Un'), [at('b')]);
});

onPeople('every address of a pasted line is added, and every one is unsubscribed', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const form = (await team.get(personPaths.import)).form(uploadWords.next);
  const body = new FormData();
  const pasted = Buffer.from(listFixture('people/one-line.txt')).toString();
  for (const [name, value] of Object.entries({ ...form.fields, pasted, agreed: 'site' }))
    if (name !== 'files') body.append(name, value);
  await apply(team, await team.navigate(form.action, body));
  assert.deepEqual((await mailEverybody(world, team, 'Un')).sort(), ['tess', 'theo', 'tom'].map(at));
  await apply(team, await uploadPeople(team, refusalsImportPath, pasted, { all: 'objected' }));
  assert.deepEqual(await mailEverybody(world, team, 'Deux'), []);
});

onPeople('named addresses and Google’s contacts keep their names and labels', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await apply(team, await preview(team, 'named-addresses.txt'));
  const google = await preview(team, 'google-contacts.csv');
  google.shows((lang) => w.otherEmails[lang]('ned@autre.example'));
  await apply(team, google);
  await apply(
    team,
    await uploadPeople(team, personPaths.import, `Zoé Roy;${at('z.roy')}\n`, { agreed: 'site' }),
  );
  assert.deepEqual(await listed(world), [
    `${at('dora')} Dora Gemel `,
    `${at('eli')} Éli Henrot `,
    `${at('fanny')} null `,
    `${at('max')} Max Solier Mentors`,
    `${at('ned')} Ned Talvas Jury`,
    `${at('olga')} Olga Ursel Jury,Mentors`,
    `${at('z.roy')} Zoé Roy `,
  ]);
});

onPeople('the preview shows the values that stay, and the team may take the file’s', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await apply(team, await preview(team, 'names-first.csv'));
  const keeping = await preview(team, 'names-corrected.csv');
  assert.equal(keeping.root.querySelector('.import-rows tbody tr > *')?.text.trim(), 'Jaen Dupnot');
  keeping.shows((lang) => w.notTaken[lang]('Jean Dupont, Brelune'));
  const replacing = await preview(team, 'names-corrected.csv', { differs: 'replace' });
  replacing.shows((lang) => w.replaced[lang]('Jaen Dupnot, Arvelle'));
  const done = (await applyPreview(team, replacing)) ?? assert.fail();
  const corrected = { name: 'Jean Dupont', first_name: 'Jean', organisation: 'Brelune' };
  assert.partialDeepStrictEqual(await storedRow(world, table, corrected), { tags: ['Jury', 'Mentor'] });
  assert.equal(await applyPreview(team, await preview(team, 'names-corrected.csv')), null);
  await team.send(done.form(w.confirmUndo));
  await storedRow(world, table, { name: 'Jaen Dupnot', first_name: 'Jaen', organisation: 'Arvelle' });

  await join(world, { email: at('jean'), firstName: 'Jehan', lastName: 'Dupont' });
  await apply(team, await preview(team, 'names-corrected.csv', { differs: 'replace' }));
  await storedRow(world, table, { name: 'Jehan Dupont' });
});

onPeople('an unknown answer subscribes the person only if the team says that it accepts', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const rows = ['oui', 'non', 'volontiers', 'bof'].map((answer) => `${at(answer)};${answer}`);
  const value = (kind: string) => questionName('refusal-value', 'newsletter', kind);
  const answers = { agreed: 'site', [value('volontiers')]: 'agreed', [value('bof')]: 'allowed' };
  await apply(
    team,
    await uploadPeople(team, personPaths.import, ['E-mail;Newsletter', ...rows].join('\n'), answers),
  );
  assert.deepEqual((await mailEverybody(world, team, 'Un')).sort(), [at('oui'), at('volontiers')]);
});
