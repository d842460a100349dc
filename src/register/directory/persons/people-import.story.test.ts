import assert from 'node:assert/strict';
import { registrationWords } from '#events/registrations/messages.ts';
import { nobody } from '#kit/context/viewer.ts';
import { refusalWords } from '#kit/imports/mail-refusals/messages.ts';
import { unsubscribeWords } from '#people/outbox/mailing.messages.ts';
import { erasePerson } from '#people/privacy/actions.ts';
import { searchSubjects } from '#people/privacy/subject.queries.ts';
import { personsPath } from '#register/community/contacts/paths.rules.ts';
import { subscribeWords } from '#register/community/subscribers/messages.ts';
import { finishRestore } from '#site/restore/finish.actions.ts';
import { readObligations } from '#site/restore/queries.ts';
import { neverRestored } from '#site/restore/rules.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { publishEvent } from '../../../../test/harness/community-steps.ts';
import { listFixture } from '../../../../test/harness/import-file.ts';
import { exported } from '../../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { unsubscribeAddress } from '../../../../test/harness/person-steps.ts';
import { waitAMinute } from '../../../../test/harness/publishing-steps.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { outbox, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import {
  applyPreview,
  confirmAddress,
  join,
  mailEverybody,
  uploadPeople,
} from '../../../../test/harness/subscriber-steps.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { editRefusals, editWords } from './edit.messages.ts';
import { leftOutWords } from './messages.ts';
import { peopleImportWords as w } from './people-import.messages.ts';
import { personPaths } from './rules.ts';

const table = 'register.subscriber';
const at = (mailbox: string): string => `${mailbox}@courrier.example`;

/** The names of the questions that wait for an answer. */
function openQuestions(page: SeenPage): string[] {
  const radios = page.root.querySelectorAll('main input[type=radio]');
  const answered = new Set(
    radios.filter((one) => one.hasAttribute('checked')).map((one) => one.attributes['name']),
  );
  const lists = page.root
    .querySelectorAll('main select')
    .filter((one) => one.querySelector('option[value="?"][selected]'));
  return [...new Set([...radios, ...lists].map((one) => one.attributes['name'] ?? ''))].filter(
    (name) => !answered.has(name),
  );
}

/** Answers the page's questions, which must be exactly these. */
async function answer(team: Visitor, page: SeenPage, answers: Record<string, string>): Promise<SeenPage> {
  assert.deepEqual(openQuestions(page), Object.keys(answers), page.text);
  if (Object.keys(answers).length === 0) return page;
  return team.send(page.form(page.root.querySelector('main form button')?.text.trim() ?? ''), answers);
}

async function people(team: Visitor): Promise<Record<string, string>[]> {
  return exported(team, await team.get(`/en${personsPath}`), 'csv');
}

async function storedState(world: World): Promise<unknown> {
  const tables = [table, 'register.membership', 'events.registration', 'people.unsubscription'];
  const refusals = (await storedRows(world, 'people.mail_refusal')).map(
    (row) => `${row['address_hash']} ${row['status']}`,
  );
  return [await Promise.all(tables.map((one) => storedRows(world, one))), refusals.sort()];
}

onPeople(
  'six tools’ files, then one mailing, make eight messages; repeating them changes nothing',
  async (world) => {
    const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
    const company = await api.done('POST', '/actors', { name: 'Arvelle', kind: 'startup' });
    await api.done('POST', '/contacts', {
      actorId: company.id,
      name: 'Maud Perlaine',
      email: 'maud@arvelle.example',
    });
    const event = await api.done('POST', '/events', {
      title: 'Apéro',
      startsAt: '2026-11-19T17:30:00Z',
      venue: 'online',
    });
    const files = [
      [personPaths.import, 'brevo.csv', { agreed: 'site' }],
      [personPaths.import, 'mailchimp.zip', { agreed: 'site' }],
      [personPaths.import, 'brevo-bare.csv', { agreed: 'unknown' }],
      [personPaths.import, 'own-sheet.csv', { agreed: 'unknown' }],
      ['/territoire/adherents/import', 'helloasso.csv', {}],
      [`/territoire/evenements/${event.id}/import`, 'luma.csv', { withdraws: 'no' }],
    ] as const;
    for (const [path, name, answers] of files) {
      const page = await uploadPeople(team, path, listFixture(`people/${name}`));
      if (name === 'brevo-bare.csv') page.shows(w.agreedWithoutStatus);
      if (name === 'luma.csv') page.shows('Inès Tarvel, Maud Perlaine');
      const preview = await answer(team, page, answers);
      assert.ok(await applyPreview(team, preview), preview.text);
    }
    const shown = ['Name', 'Tags', 'Consent source', 'Consent date', 'Mailing status'];
    assert.deepEqual(
      (await people(team)).map((row) => shown.map((head) => row[head]).join('|')),
      [
        'Ana Velmont||||Objected',
        'Eva Sorlin|Mentor ; Bénévole|Import|2025-03-01|No refusal',
        'Hugo Brassel||Import||No refusal',
        'Inès Tarvel|Étudiant|Import|2025-09-02|No refusal',
        'Lise Ondrel||||Objected',
        'Maud Perlaine|Fondateur|Import||No refusal',
        'Mina Orlac|Mentor|||No refusal',
        'Noé Ferlat|Mentor|||No refusal',
        'Paul Orsenat||||Invalid address',
        'Rémi Quinsol|Mentor|Import||No refusal',
        '||Import||No refusal',
        'Sara Dulvac||Import||No refusal',
        'Tom Galvet||Import||No refusal',
        'Yann Kerlot||||No refusal',
        'Zoé Calvane|Étudiante|||No refusal',
      ],
    );
    await storedRow(world, 'register.actor', {});
    assert.deepEqual([await outbox(world), await tablesWith(world, '192.0.2.4')], [[], []]);

    const mailboxes = ['eva.sorlin', 'hugo.brassel', 'ines.tarvel', 'sans.nom', 'sara.dulvac', 'tom.galvet'];
    assert.deepEqual(
      (await mailEverybody(world, team, 'Nouvelles')).sort(),
      [...mailboxes.map(at), 'maud@arvelle.example', 'remi@quinsol.example'].sort(),
    );

    await unsubscribeAddress(world, at('eva.sorlin'));
    const [tom] = await searchSubjects(world.ctx, at('tom.galvet'), false);
    await erasePerson(world.ctx, nobody, { id: tom?.id ?? '', once: 'erase-tom' });
    const before = await storedState(world);
    for (const [path, name, answers] of files)
      await applyPreview(team, await uploadPeople(team, path, listFixture(`people/${name}`), answers));
    assert.deepEqual(await storedState(world), before);
    const staying = mailboxes.filter((one) => !/^(eva|tom)/.test(one));
    assert.deepEqual(
      (await mailEverybody(world, team, 'Suite')).sort(),
      [...staying.map(at), 'maud@arvelle.example', 'remi@quinsol.example'].sort(),
    );
  },
);

onPeople('an import is undone alone, and spares somebody who has confirmed since', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const upload = async (text: string, agreed: string): Promise<SeenPage> =>
    (await applyPreview(team, await uploadPeople(team, personPaths.import, text, { agreed }))) ??
    assert.fail();
  const first = await upload(
    `Email;Statut\n${at('a')};subscribed\n${at('b')};subscribed\n${at('c')};subscribed\n${at('d')};unsubscribed\n`,
    'site',
  );
  await upload(`Email;Nom;Tags\n${at('a')};Anne Aubel;mentor\n${at('e')};Éric Eymar;Mentor\n`, 'unknown');
  await join(world, { email: at('b') });
  const undone = await team.send(first.form(w.confirmUndo), { liftsRefusals: true });
  undone.shows((lang) => w.undone[lang](4, 1));
  const left = async (): Promise<string[]> =>
    (await storedRows(world, table))
      .map((row) => `${row['email']} ${row['tags']} ${row['consent_source']}`)
      .sort();
  assert.deepEqual(await left(), [`${at('a')} mentor null`, `${at('b')}  form`, `${at('e')} mentor null`]);
  assert.deepEqual(await storedRows(world, 'people.mail_refusal'), []);
  await team.send((await team.get(personPaths.import)).form(w.confirmUndo));
  assert.deepEqual(await left(), [`${at('b')}  form`]);
});

onPeople('a file’s refusal wins over its other rows, and follows a changed address', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const upload = async (text: string, answers: Record<string, string>): Promise<unknown> =>
    applyPreview(team, await uploadPeople(team, personPaths.import, text, answers));
  const rows = [
    `${at('a')};subscribed`,
    `${at('A')};unsubscribed`,
    `${at('b')};subscribed`,
    `${at('c')};`,
    'x;subscribed',
  ];
  const file = `Email;Status\n${rows.join('\n')}\n`;
  await upload(file, { agreed: 'event' });
  assert.deepEqual(await mailEverybody(world, team, 'Un'), [at('b')]);

  const { id } = await storedRow(world, table, { email: at('b') });
  await team.send((await team.get(`${personsPath}/${id}/modifier`)).form('Enregistrer'), { email: at('b2') });
  await upload(file, { agreed: 'event' });
  assert.deepEqual(await mailEverybody(world, team, 'Deux'), [at('b2')]);
  const preview = await uploadPeople(team, personPaths.import, `Email\n${at('b')}\n`, { agreed: 'objected' });
  await team.send(preview.form(refusalWords.record));
  assert.deepEqual(await mailEverybody(world, team, 'Trois'), []);
});

onPeople(
  'an attendee’s no may withdraw a consent, and undoing the import takes back its yes',
  async (world) => {
    const team = await world.enter('mandate/territory-lead');
    await join(world, { email: at('a') });
    const id = await publishEvent(team, {});
    const file = `Nom;Email;Newsletter\nAnne Aubel;${at('a')};non\nBruno Bolvet;${at('b')};oui\n`;
    const preview = await uploadPeople(team, `/territoire/evenements/${id}/import`, file, {
      withdraws: 'yes',
    });
    const done = (await applyPreview(team, preview)) ?? assert.fail(preview.text);
    assert.deepEqual(await mailEverybody(world, team, 'Un'), [at('b')]);
    await team.send(done.form(registrationWords.undo));
    assert.deepEqual(await mailEverybody(world, team, 'Deux'), [at('a')]);
  },
);

onPeople('an attendee’s yes does not subscribe an address that she has replaced', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await join(world, { email: at('a'), firstName: 'Anne', lastName: 'Aubel' });
  const { id } = await storedRow(world, table, {});
  await saveForm(team, `${personsPath}/${id}/modifier`, { email: at('a2') });
  const path = `/territoire/evenements/${await publishEvent(team, {})}/import`;
  const file = `Nom;Email;Newsletter\nAnne Aubel;${at('a')};oui\n`;
  assert.ok(await applyPreview(team, await uploadPeople(team, path, file)));
  assert.deepEqual(await mailEverybody(world, team, 'Un'), [at('a2')]);
});

onPeople('an imported consent is kept for three years, even for somebody listed long ago', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const upload = async (agreed: string): Promise<unknown> =>
    applyPreview(team, await uploadPeople(team, personPaths.import, `Email\n${at('a')}\n`, { agreed }));
  await upload('unknown');
  await sqlOn(world, `update ${table} set active_at = '2023-12-01'`);
  await upload('site');
  world.at('2026-12-15T12:00:00Z');
  await runTask(world, 'retention.register.subscriber');
  await storedRow(world, table, { consent_source: 'import' });
});

async function importPeople(team: Visitor, file: string): Promise<SeenPage | null> {
  return applyPreview(team, await uploadPeople(team, personPaths.import, file, { agreed: 'site' }));
}

onPeople(
  'undoing an import keeps its refusals, and somebody tagged since without their consent',
  async (world) => {
    const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
    const file = `Email;Nom;Statut\n${at('a')};Anne Aubel;subscribed\n${at('d')};David Roy;unsubscribed\n`;
    const done = (await importPeople(team, file)) ?? assert.fail();
    (await team.get(`${personsPath}/selection/courriel?selection=tout`))
      .shows(unsubscribeWords.objected)
      .lacks(leftOutWords.noConsent);
    const company = await api.done('POST', '/actors', { name: 'Arvelle', kind: 'startup' });
    await api.done('POST', '/contacts', { actorId: company.id, name: 'David Roy', email: at('d') });
    await saveForm(team, `${personPaths.tags}?selection=tout&q=aubel`, { added: 'Jury' });
    await team.send(done.form(w.confirmUndo));
    assert.deepEqual(await mailEverybody(world, team, 'Un'), []);
    assert.partialDeepStrictEqual(await storedRow(world, table, {}), {
      name: 'Anne Aubel',
      tags: ['Jury'],
      consent_source: null,
    });
  },
);

onPeople(
  'somebody who corrected her name and address is not imported again, even after leaving',
  async (world) => {
    const [team, person] = [await world.enter('mandate/territory-lead'), world.visitor()];
    const own = await join(world, { email: at('trembley'), firstName: 'Léa', lastName: 'Tremblay' });
    await person.send(own.form(subscribeWords.sendLink), { email: at('tremblay') });
    const moved = await confirmAddress(world, at('tremblay'));
    const file = `Email;Nom\n${at('trembley')};Lea Trembley\n`;
    await importPeople(team, file);
    assert.deepEqual(await mailEverybody(world, team, 'Un'), [at('tremblay')]);
    await person.send(moved.form(subscribeWords.confirmLeave));
    await importPeople(team, file);
    assert.deepEqual(await storedRows(world, table), []);
  },
);

onPeople('merging a duplicate is confirmed, and keeps the person’s own details and link', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const own = await join(world, {
    email: at('lea'),
    firstName: 'Léa',
    lastName: 'Tremblay',
    organisation: 'McGill',
  });
  await importPeople(team, `Email;Nom;Entreprise\n${at('old')};Lea Trembley;Laval Robotique\n`);
  const { id } = await storedRow(world, table, { email: at('old') });
  const form = (await team.get(`${personsPath}/${id}/modifier`)).form('Enregistrer');
  const asked = await team.send(form, { email: at('lea') });
  assert.deepEqual(asked.refusals(editRefusals), { email: 'ADDRESS_LISTED' });
  await team.send(asked.form('Enregistrer'), { merges: true });
  assert.partialDeepStrictEqual(await storedRow(world, table, {}), {
    name: 'Léa Tremblay',
    organisation: 'McGill',
  });
  (await world.visitor().get(own.path)).shows(subscribeWords.subscribed);
});

onPeople('neither a file nor a backup brings back a removed consent, or somebody who left', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const file = `Email\n${['a', 'b', 'c'].map(at).join('\n')}\n`;
  await importPeople(team, file);
  const own = await join(world, { email: at('d') });
  const backup = JSON.stringify(await sqlOn(world, `select * from ${table}`));
  const { id } = await storedRow(world, table, { email: at('a') });
  await saveForm(team, `${personsPath}/${id}/modifier`, { consentText: '' });
  await team.send(
    (await team.get(`${personPaths.removal}?selection=tout&q=${at('b')}`)).form(editWords.remove),
  );
  await world.visitor().send(own.form(subscribeWords.confirmLeave));
  await importPeople(team, file);
  assert.deepEqual(await mailEverybody(world, team, 'Un'), [at('c')]);

  const found = [{ ...(await readObligations(world.ctx, neverRestored)), at: 0, seq: 1 }];
  await sqlOn(world, `delete from ${table}`);
  await sqlOn(
    world,
    `insert into ${table} select * from jsonb_populate_recordset(null::${table}, $1::text::jsonb)`,
    [backup],
  );
  await finishRestore(world.ctx, { backupAt: world.ctx.now(), seq: 0, found, mode: 'live' });
  const restored = (await storedRows(world, table)).map((row) => `${row['email']} ${row['consent_source']}`);
  assert.deepEqual(restored.sort(), [`${at('a')} null`, `${at('c')} import`]);
});

onPeople(
  'undoing an import of attendees keeps the refusal of somebody who was listed since',
  async (world) => {
    const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
    const path = `/territoire/evenements/${await publishEvent(team, {})}/import`;
    const file = `Nom;Email;Newsletter\nAnne Aubel;${at('a')};non\nDavid Roy;${at('d')};non\n`;
    const done = (await applyPreview(team, await uploadPeople(team, path, file))) ?? assert.fail();
    waitAMinute(world);
    await api.done('POST', '/memberships', { year: 2026, name: 'David Roy', email: at('d') });
    await team.send(done.form(registrationWords.undo));
    await storedRow(world, 'people.mail_refusal', {});
    assert.deepEqual(await mailEverybody(world, team, 'Un'), []);
  },
);
