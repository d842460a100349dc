import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { type Mail, MailError } from '#kit/context/mail.ts';
import { refusalWords } from '#kit/imports/mail-refusals/messages.ts';
import { previewWords } from '#kit/imports/messages.ts';
import { mailStatusNames } from '#people/mail-status/messages.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { mailingWords, templateWords, unsubscribeWords } from '#people/outbox/mailing.messages.ts';
import { stopWords } from '#people/waiting-mail/messages.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import { mailStatusPath, personsPath, refusalsImportPath } from '#register/community/contacts/paths.rules.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { runRecipeTwice } from '../../../../test/harness/api-recipes.ts';
import { listFixture } from '../../../../test/harness/import-file.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../../../../test/harness/import-steps.ts';
import { exported, openMail, sendMail } from '../../../../test/harness/list-steps.ts';
import { assertInHistory } from '../../../../test/harness/person-history.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { personWords, statusWords } from './messages.ts';

const contacts = '/territoire/contacts';
const [lena, maeva] = ['lena@motulink.invalid', 'maeva@moanalab.invalid'];
const toolExport = Buffer.from(listFixture('mail/mailing-tool-export.csv')).toString();

async function importList(lead: Visitor, file: string): Promise<SeenPage> {
  return confirmImport(lead, await checkColumns(lead, await sendOwnFile(lead, file)));
}

async function withContacts(world: World): Promise<Visitor> {
  const lead = await world.enter('mandate/territory-lead');
  await importList(lead, toolExport);
  return lead;
}

async function mailForm(lead: Visitor): Promise<SeenPage> {
  return openMail(lead, await lead.get(contacts), 'tout');
}

async function deliver(world: World, unknown?: string): Promise<Mail[]> {
  const sent: Mail[] = [];
  await deliverOutbox(world.ctx, {
    send: async (mail) => {
      if (mail.to === unknown) throw new MailError('550 5.1.1 Unknown', 'permanent');
      sent.push(mail);
    },
  });
  return sent.sort((a, b) => a.to.localeCompare(b.to));
}

/** Of Maeva, Léna, Noa and Teva. */
async function statuses(lead: Visitor): Promise<string> {
  return (await exported(lead, await lead.get(`/en${contacts}`), 'csv'))
    .map((row) => row['Mailing status'])
    .join();
}

function upload(lead: Visitor, page: SeenPage, text: string): Promise<SeenPage> {
  const body = new FormData();
  for (const { attributes } of page.root.querySelectorAll('main form input[type=hidden]'))
    body.set(attributes['name'] ?? '', attributes['value'] ?? '');
  body.set('files', new File([text], 'liste.csv'));
  body.set('year', '2026');
  return lead.navigate(page.path, body);
}

onPeople('imported refusals are obeyed and shown, and only the person undoes their own', async (world) => {
  const lead = await withContacts(world);
  await sendMail(lead, await mailForm(lead));
  const sent = await deliver(world);
  assert.deepEqual(
    sent.map((one) => one.to),
    [lena, maeva],
  );
  assert.deepEqual(await storedRows(world, 'register.own_column'), []);

  const card = await lead.follow(await lead.get('/recherche?q=pasquet+lena'), 'Léna Pasquet');
  assertInHistory(card, 'mail', 'Réunion de lundi', personWords.sent.fr);
  const [person, link] = [world.visitor(), new URL(sent[0]?.unsubscribeUrl ?? '').pathname];
  await person.send((await person.get(link)).form(unsubscribeWords.title), {});
  assert.equal(await statuses(lead), 'No refusal,Unsubscribed,Invalid address,Objected');
  (await lead.get('/acteurs/motulink')).shows(mailStatusNames.unsubscribed);
  assert.equal((await lead.send(card.form(contactWords.save), { status: 'allowed' })).status, 422);
  await person.send((await person.get(link)).form(unsubscribeWords.subscribe), {});

  await sendMail(lead, await mailForm(lead), 'Second');
  await lead.send(card.form(contactWords.save), { since: '2026-11-02' });
  assert.partialDeepStrictEqual(await storedRow(world, 'people.mail_refusal', { source: 'team' }), {
    since: '2026-11-02',
  });
  assert.deepEqual(await deliver(world, maeva), []);
  assert.equal(await statuses(lead), 'Invalid address,Objected,Invalid address,Objected');
  await person.send((await person.get(link)).form(unsubscribeWords.subscribe), {});
  assert.equal(await statuses(lead), 'Invalid address,No refusal,Invalid address,Objected');
  await lead.send((await lead.get(`${mailStatusPath}?selection=tout`)).form(contactWords.save), {
    status: 'allowed',
  });
  assert.deepEqual(await storedRows(world, 'people.mail_refusal'), []);
});

onPeople(
  'a later file lifts nothing, and gives refusals even in rows that it cannot import',
  async (world) => {
    const lead = await withContacts(world);
    const later = `${toolExport.replace('unsubscribed', 'subscribed')}${maeva},Maeva,Terrier,,unsubscribed\n`;
    const applied = await importList(lead, later);
    assert.equal(await statuses(lead), 'Objected,No refusal,Invalid address,Objected');
    const undo = applied.root.querySelector('form[action$="/annulation"]')?.attributes['action'];
    await lead.navigate(undo ?? assert.fail(applied.text), new URLSearchParams({ once: 'undo-the-import' }));
    const before = 'No refusal,No refusal,Invalid address,Objected';
    assert.equal(await statuses(lead), before);

    const preview = await upload(
      lead,
      await lead.get(refusalsImportPath),
      `EMAIL;Opt-in\n${lena.toUpperCase()};non\n${maeva};oui\n`,
    );
    preview.shows((lang) => `${previewWords.outcomes[lang].empty} (1)`);
    const done = await lead.send(preview.form(refusalWords.record), {});
    assert.equal(await statuses(lead), 'No refusal,Objected,Invalid address,Objected');
    await lead.send(done.form(statusWords.undo), {});
    assert.equal(await statuses(lead), before);
  },
);

onPeople('a registrant and member has one card, which only the team finds', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const api = await apiAs(world, 'territory-lead');
  const event = await api.done('POST', '/events', {
    title: 'Atelier',
    startsAt: '2027-03-04T09:00:00Z',
    venue: 'online',
  });
  for (const [path = '', column, status] of [
    [
      `/territoire/evenements/${event.id}/import`,
      'Statut;Bounced\nÉloi Zq;eloi@exemple.invalid;inscrit;yes',
      'dead',
    ],
    ['/territoire/adherents/import', 'Payé;Newsletter\nÉloi Zq;eloi@exemple.invalid;oui;non', 'objected'],
  ]) {
    const preview = await upload(lead, await lead.get(path), `Nom;Email;${column}\n`);
    await lead.send(
      preview.form(preview.root.querySelector('button[value=import]')?.text ?? assert.fail(preview.text)),
      {},
    );
    assert.partialDeepStrictEqual((await api.done('GET', '/mail-statuses')).items, [
      { email: 'eloi@exemple.invalid', status },
    ]);
  }
  assert.equal((await lead.get(personsPath)).rows(personWords.title).length, 1);
  const card = await lead.follow(await lead.get(`${contacts}?q=eloi`), 'Éloi Zq');
  assertInHistory(card, 'event', 'Atelier');
  assertInHistory(card, 'dues', '2026', personWords.paid.fr);
  const other = await territoryLead(world, 'Armor fictif', 'armor@exemple.invalid');
  assert.equal((await other.get(card.path)).status, 404);
  for (const reader of [other, world.visitor()]) (await reader.get('/recherche?q=zq')).lacks('Éloi');
});

onPeople('an author formats a mailing and stops another; an older template stays plain', async (world) => {
  const lead = await withContacts(world);
  await sendMail(lead, await mailForm(lead), 'Erreur {nom}');
  const typed = { subject: 'Bon', text: 'Pour **{organisation}**' };
  await lead.send((await mailForm(lead)).form(mailingWords.send), typed);
  const stop = (await lead.get('/mon-espace/courriels')).form(`${stopWords.stop.fr}, Erreur Léna Pasquet`);
  await (await world.enter('mandate/expert')).post(stop.action, stop.fields);
  assert.deepEqual(await storedRows(world, 'people.outbox_message', { failure: 'stopped' }), []);
  await lead.send(stop, {});
  const sent = await deliver(world);
  assert.deepEqual(
    sent.map((one) => one.text.split('\n')[2]),
    ['Pour Motulink', 'Pour Moanalab'],
  );
  assert.match(sent[0]?.html ?? '', /<strong>Motulink<\/strong>/);

  await lead.send((await mailForm(lead)).form(templateWords.save), typed);
  await sql`update funding.letter_template set is_markdown = null`.execute(world.parts.database);
  await lead.send((await lead.follow(await mailForm(lead), 'Bon')).form(mailingWords.send), {});
  assert.equal((await deliver(world))[0]?.text.split('\n')[2], 'Pour **Motulink**');
});

onPeople('contacts and unsubscriptions go both ways with a newsletter tool', async (world) => {
  await withContacts(world);
  const tool = [
    { email: 'Lena@motulink.invalid', status: 'unsubscribed' },
    { email: 'teva@vanira-data.invalid', status: 'subscribed', company: 'vanira-data' },
    { email: 'new@moanalab.invalid', status: 'subscribed', name: 'Hina Fictive', company: 'moanalab' },
    { email: 'gone@exemple.invalid', status: 'bounced' },
  ];
  const title = 'Contacts and unsubscriptions go both ways with a newsletter tool';
  const [first = '', second] = await runRecipeTwice(world, title, {}, { 'tool.json': JSON.stringify(tool) });
  assert.equal(first, second);
  const { add, block } = JSON.parse(first);
  assert.deepEqual(
    add.map((one: { email: string }) => one.email),
    [maeva, 'new@moanalab.invalid'],
  );
  assert.deepEqual(block, [lena, 'noa@perlix.invalid', 'teva@vanira-data.invalid']);
  const api = await apiAs(world, 'territory-lead');
  const [gone] = (await api.done('GET', '/mail-statuses?email=gone@exemple.invalid')).items;
  assert.partialDeepStrictEqual(gone, { email: null, status: 'dead', source: 'api' });
  assert.equal(
    (await api.done('PATCH', `/mail-statuses/${gone.id}`, { since: '2025-01-02' })).since,
    '2025-01-02',
  );
  await api.done('DELETE', `/mail-statuses/${gone.id}`);
  assert.equal((await api.done('GET', '/mail-statuses')).total, 3);
});
