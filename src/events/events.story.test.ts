import assert from 'node:assert/strict';
import { createApp } from '#app/app.ts';
import { choiceWords, personWords, previewWords } from '#kit/imports/messages.ts';
import { mainOrganisation } from '#people/public.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { apiAs } from '../../test/harness/api-client.ts';
import { eraseAddress, previewList, publishEvent } from '../../test/harness/community-steps.ts';
import { listFixture } from '../../test/harness/import-file.ts';
import { exported, mailedTo, openMail, rowNames, sendMail } from '../../test/harness/list-steps.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { replyAddresses } from '../../test/harness/reply-addresses.ts';
import { storedRows } from '../../test/harness/stored.ts';
import { tablesWith } from '../../test/harness/tables-with.ts';
import { territoryLead } from '../../test/harness/territories.ts';
import { Visitor } from '../../test/harness/visitor.ts';
import { onPeople } from '../../test/harness/world.ts';
import { agendaWords } from './agenda/messages.ts';
import { attendanceWords } from './attendance/messages.ts';
import { editWords } from './editing/messages.ts';
import { eventYear, nextEvents } from './public.ts';
import { eraseExpiredRegistrations } from './registrations/actions.ts';
import { mailWords, registrationWords as w } from './registrations/messages.ts';
import { readRegistrations } from './registrations/queries.ts';

const events = '/territoire/evenements';
const address = (name: string) => `${name}@exemple.invalid`;

onPeople('visitors register, wait, cancel by link, and are told of changes', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const menu = async () => (await visitor.get('/acteurs')).root.querySelector('.site-nav a[href="/agenda"]');
  assert.equal(await menu(), null);
  const id = await publishEvent(lead, { capacity: '1', description: '</script> Venez' });
  assert.ok(await menu());
  const told = (kind: keyof typeof mailWords) =>
    mailedTo(world, `${mailWords[kind].fr[0]} – Café des start-up`);
  const ask = (name: string) => visitor.post(`/agenda/${id}`, { name, email: address(name) });
  const page = await visitor.get(`/agenda/${id}`);
  assert.equal(
    JSON.parse(page.root.querySelector('script[type="application/ld+json"]')?.rawText ?? '').startDate,
    '2026-12-10T08:00:00.000Z',
  );
  const ana = await visitor.submit(page, agendaWords.register.fr, {
    [w.name.fr]: 'Ana',
    [w.email.fr]: address('ana'),
  });
  assert.ok(ana.text.includes(agendaWords.standings.fr.registered) && ana.text.includes(ana.path));
  assert.ok((await ask('bob')).text.includes(agendaWords.standings.fr.waiting));
  const cleo = await ask('cleo');
  assert.equal((await ask('BOB')).status, 422);
  await visitor.submit(await visitor.get(ana.path), agendaWords.cancel.fr);
  assert.deepEqual(await told('promoted'), [address('bob')]);
  await saveForm(lead, `${events}/${id}/modifier`, { capacity: '2' });
  assert.deepEqual(
    [await told('promoted'), await told('eventMoved')],
    [[address('bob'), address('cleo')], []],
  );
  await saveForm(lead, `${events}/${id}/modifier`, { day: '11/12/2026' });
  await lead.submit(await lead.get(`${events}/${id}/annulation`), editWords.steps.fr.cancel);
  for (const kind of ['eventMoved', 'eventCancelled'] as const)
    assert.deepEqual(await told(kind), [address('bob'), address('cleo')]);
  assert.equal((await ask('dan')).status, 422);
  for (const path of ['/agenda.ics', `/agenda/${id}/evenement.ics`])
    assert.match(
      (await visitor.get(path)).body,
      /SEQUENCE:4\r\nDTSTART:20261211T080000Z\r\nSTATUS:CANCELLED/,
    );
  assert.match((await visitor.get('/agenda')).text, /Café des start-up.*Annulé/s);
  const copy = await saveForm(lead, `${events}/nouveau?depuis=${id}`, { day: '12/01/2027' });
  const copyId = copy.path.split('/')[3];
  assert.equal((await visitor.get(`/agenda/${copyId}`)).status, 404);
  const left = await lead.submit(
    await lead.get(`${events}/${copyId}/suppression`),
    editWords.steps.fr.delete,
  );
  assert.deepEqual(rowNames(left), ['Café des start-up']);
  world.at('2026-12-12T09:00:00Z');
  assert.ok((await visitor.get(cleo.path)).withStatus(404).text.includes('Ce lien a expiré'));
});

onPeople(
  'an event lasts whole days or ends after midnight, and an edit keeps what it does not send',
  async (world) => {
    const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
    const id = await publishEvent(lead, {
      hour: '',
      endDay: '12/12/2026',
      description: 'Salon',
      capacity: '5',
    });
    const [path, edit] = [`/agenda/${id}`, `${events}/${id}/modifier`];
    const calendar = async () => (await visitor.get(`${path}/evenement.ics`)).body;
    assert.match(await calendar(), /DTSTART;VALUE=DATE:20261210\r\nDTEND;VALUE=DATE:20261213\r\n/);
    const days = '10 décembre 2026 – 12 décembre 2026 (toute la journée)';
    assert.ok((await visitor.get(path)).text.includes(days));
    await visitor.post(path, { name: 'Ana', email: address('ana') });
    const mails = await sqlOn(world, 'select body from people.outbox_message where recipient = $1', [
      address('ana'),
    ]);
    assert.ok(JSON.stringify(mails).includes(days));

    const refused = await lead.post(edit, {
      title: '',
      hour: '14h',
      endHour: '12h',
      endDay: '',
      venue: 'elsewhere',
    });
    assert.deepEqual(
      refused.root.querySelectorAll('[aria-invalid="true"]').map((one) => one.getAttribute('name')),
      ['title', 'endHour', 'elsewhere'],
    );
    await lead.post(edit, { hour: '20h', endHour: '1h', endDay: '' });
    assert.match(await calendar(), /DTSTART:20261210T190000Z\r\nDTEND:20261211T000000Z.*DESCRIPTION:Salon/s);
    await saveForm(lead, edit, { day: '17/12/2026' });
    assert.match(await calendar(), /DTSTART:20261217T190000Z\r\nDTEND:20261218T000000Z/);

    const price = 'Gratuit pour les adhérents';
    await saveForm(lead, edit, { price });
    const api = await apiAs(world, 'territory-lead');
    assert.equal((await api.done('PATCH', `/events/${id}`, { capacity: 6 })).price, price);
    assert.equal((await visitor.get(`/en${path}`)).root.querySelector('.facts [lang="fr"]')?.text, price);
    assert.equal((await exported(lead, await lead.get(events)))[0]?.['Tarif'], price);
    assert.equal((await api.done('PATCH', `/events/${id}`, { price: null })).price, null);
    assert.match((await visitor.get('/api/openapi.json')).body, /"price":/);
  },
);

onPeople(
  'with a mail server the form tells nobody who is registered, and a flood is stopped, in a second territory',
  async (world) => {
    const lead = await territoryLead(world, 'Armor', 'lead@armor.invalid');
    const id = await publishEvent(
      lead,
      { venue: 'online', online: 'https://visio.invalid/secret' },
      '/territoires/armor',
    );
    const visitor = new Visitor(createApp({ ...world.parts, demo: false, smtp: true }));
    const path = `/territoires/armor/agenda/${id}`;
    assert.equal((await visitor.get(`/agenda/${id}`)).status, 404);
    assert.doesNotMatch(
      (await visitor.get(path)).body + (await visitor.get('/territoires/armor/agenda.ics')).body,
      /visio\.invalid/,
    );
    const answers = [];
    for (const _ of [1, 2, 3, 4, 5])
      answers.push(await visitor.post(path, { name: 'Ana', email: address('ana') }));
    assert.deepEqual(
      answers.map((one) => one.status),
      [200, 200, 200, 200, 429],
    );
    assert.deepEqual([answers[0]?.path, answers[1]?.path], [`${path}?envoi=1`, `${path}?envoi=1`]);
    assert.equal((await readRegistrations(world.ctx, id)).length, 1);
    const mails = JSON.stringify(
      await sqlOn(world, 'select body from people.outbox_message where recipient = $1', [address('ana')]),
    );
    assert.deepEqual(await replyAddresses(world, address('ana')), ['lead@armor.invalid']);
    const link = await visitor.get(
      /\/territoires\/armor\/agenda\/inscription\/[\w-]+/.exec(mails)?.[0] ?? '',
    );
    assert.match(link.text, /visio\.invalid\/secret/);
    assert.doesNotMatch(link.text, /ana@/);
    assert.equal(
      (await (await world.enter('mandate/territory-lead')).get(`${events}/${id}/inscrits.csv`)).status,
      404,
    );
  },
);

onPeople('the team imports, corrects and checks people in; totals outlive erasure', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const ctx = { ...world.ctx, territory: (await mainOrganisation(world.ctx, 'territory')) ?? undefined };
  const id = await publishEvent(lead, { capacity: '2' });
  const [base, list] = [`${events}/${id}`, `${events}/${id}/inscrits`];
  assert.deepEqual(
    (await nextEvents(ctx, 3)).map((one) => one.id),
    [id],
  );
  const tickets = `Statut de la commande;Nom participant;Prénom participant;Nom payeur;Prénom payeur;Email payeur
Validé;Zqmark;Zoé;Zqmark;Zoé;zqmark@exemple.invalid
Validé;Fictif;Léo;Zqmark;Zoé;zqmark@exemple.invalid
Annulé;Fictif;Max;Fictif;Max;max@exemple.invalid
`;
  const importTickets = async () =>
    lead.submit(await previewList(lead, `${base}/import`, tickets), attendanceWords.importCount.fr(2));
  assert.deepEqual(rowNames(await lead.submit(await importTickets(), w.undo.fr)), []);
  assert.deepEqual(rowNames(await importTickets()), ['Zoé Zqmark', 'Léo Fictif']);
  assert.match((await previewList(lead, `${base}/import`, tickets)).text, /Déjà enregistrées \(2\)/);
  await saveForm(lead, `${list}/nouvelle`, { name: 'Eva Fictive', state: 'waiting' });
  const [, leo, eva] = await readRegistrations(ctx, id);
  await saveForm(lead, `${list}/${eva?.id}`, { email: address('eva') });
  await lead.submit(
    await lead.submit(await lead.get(`${list}/selection/retrait?ligne=${leo?.id}`), w.remove.fr),
    w.undo.fr,
  );
  const sent = await sendMail(lead, await openMail(lead, await lead.get(list), 'tout'));
  assert.ok(sent.path.startsWith(list));
  assert.deepEqual(await mailedTo(world), [address('eva'), address('zqmark')]);
  const door = await lead.submit(
    await lead.get(`${base}/presences?q=zoe`),
    `${attendanceWords.checkIn.fr}, Zoé Zqmark`,
  );
  await lead.submit(door, attendanceWords.addPresent.fr, { [w.name.fr]: 'Noé Fictif' });
  await lead.submit(await lead.get(`${list}/selection/presence?ligne=${eva?.id}`), w.markPresent.fr);
  assert.deepEqual(
    (await exported(lead, await lead.get(list))).map((row) => row[w.attendance.fr] === w.present.fr),
    [true, false, true, true],
  );
  await eraseAddress(world, address('zqmark'));
  assert.deepEqual(await tablesWith(world, 'zqmark', 'Zqmark'), []);
  const archive = await lead.submit(await lead.get('/territoire/donnees'), 'Télécharger');
  assert.match(archive.body, /evenements\/1-2026-12-10/);
  assert.equal(JSON.parse((await lead.get('/journal/verification?format=json')).body).intact, true);
  world.at('2030-01-01T09:00:00Z');
  await eraseExpiredRegistrations(ctx);
  assert.deepEqual(await tablesWith(world, 'Léo Fictif', 'Eva Fictive'), []);
  assert.deepEqual(await eventYear(ctx, 2026), {
    count: 1,
    inOwnBuilding: 1,
    registered: 4,
    attended: 3,
    withAttendance: 1,
  });
});

onPeople(
  'an imported waiting list waits, and a file does not tick again whom the team unticked',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const id = await publishEvent(lead, {});
    const upload = (file: string) => previewList(lead, `${events}/${id}/import`, file);
    const stored = async () =>
      (await readRegistrations(world.ctx, id)).map((row) => `${row.state} ${row.attended}`);
    const luma = listFixture('attendees/luma.csv').toString();
    await lead.submit(await upload(luma), attendanceWords.importCount.fr(3));
    assert.deepEqual(await stored(), ['registered true', 'waiting false', 'registered false']);
    assert.deepEqual(await mailedTo(world), []);
    await lead.submit(
      await lead.get(`${events}/${id}/presences`),
      `${attendanceWords.undo.fr}, Lise Orvanne`,
    );
    (await upload(luma)).shows(personWords.editedSince, previewWords.nothing);
    const sheet = 'Nom;Présence\nAVRILLON Zoé;x\n';
    await lead.submit(await lead.submit(await upload(sheet), attendanceWords.importCount.fr(1)), w.undo.fr);
    assert.equal((await storedRows(world, 'totem.import_choice')).length, 1);
    await lead.submit(await upload(sheet), attendanceWords.importCount.fr(1));
    assert.equal((await stored())[2], 'registered true');
  },
);

onPeople('each tab of an event has its title, its state, one dark button and a menu', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const event = `${events}/${await publishEvent(lead, {})}`;
  for (const tab of ['inscrits', 'invites']) {
    const head = (await lead.get(`${event}/${tab}`)).root.querySelector('main header');
    const paths = (selector) => head.querySelectorAll(selector).map((one) => one.getAttribute('href'));
    assert.equal(head.querySelector('h1').text, 'Café des start-up');
    assert.equal(head.querySelector('.choice-tag').getAttribute('data-colour'), 'green');
    assert.equal(paths('.page-actions a.button:not([data-kind])').length, 1);
    for (const step of ['modifier', 'annulation', 'suppression'])
      assert.ok(paths('#page-menu a').includes(`${event}/${step}`), step);
    assert.deepEqual(paths('.list-about a'), []);
    assert.deepEqual(paths('.view-tabs a').slice(0, 2), [`${event}/inscrits`, `${event}/invites`]);
  }
});

onPeople('neither an import nor a silent API call mails anybody', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const id = await publishEvent(lead, { capacity: '1' });
  const api = await apiAs(world, 'territory-lead');
  for (const name of ['ana', 'bob'])
    await world.visitor().post(`/agenda/${id}`, { name, email: address(name) });
  const mails = async () => (await storedRows(world, 'people.outbox_message')).length;
  const states = async () => (await readRegistrations(world.ctx, id)).map((row) => row.state);
  const before = await mails();

  const asked = await previewList(
    lead,
    `${events}/${id}/import`,
    `Nom;Email;Statut\nana;${address('ana')};Annulé\n`,
  );
  const question = asked.root.querySelector('input[value="update"]')?.getAttribute('name') ?? '';
  const preview = await lead.send(asked.form(choiceWords.check), { [question]: 'update' });
  await lead.submit(preview, attendanceWords.importCount.fr(1));
  assert.deepEqual(await states(), ['cancelled', 'waiting']);
  await api.done('PATCH', `/events/${id}`, { place: 'Salle B', notify: false });
  await api.done('PATCH', `/events/${id}`, { state: 'cancelled', notify: false });
  assert.equal(await mails(), before);
  await api.done('PATCH', `/events/${id}`, { state: 'published' });
  assert.equal(await mails(), before + 1);
});
