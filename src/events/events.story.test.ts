import assert from 'node:assert/strict';
import sharp from 'sharp';
import { createApp } from '#app/app.ts';
import { defaultTimeZone, setTimeZone } from '#kit/dates/instant.ts';
import { formWords } from '#kit/forms/messages.ts';
import { choiceWords, personWords, previewWords } from '#kit/imports/messages.ts';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { followRefusals } from '#kit/questionnaire/follow-question.ts';
import { findScope, mainOrganisation } from '#people/public.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { apiAs } from '../../test/harness/api-client.ts';
import { runRecipeTwice } from '../../test/harness/api-recipes.ts';
import { eraseAddress, previewList, publishEvent } from '../../test/harness/community-steps.ts';
import { companyWithManager } from '../../test/harness/company-steps.ts';
import { listFixture } from '../../test/harness/import-file.ts';
import { exported, mailedTo, openMail, rowNames, sendMail } from '../../test/harness/list-steps.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { replyAddresses } from '../../test/harness/reply-addresses.ts';
import { runTask } from '../../test/harness/scheduler.ts';
import { correctedAfter, deliveredMail } from '../../test/harness/sent-mail.ts';
import { switchArea } from '../../test/harness/site-steps.ts';
import { storedRow, storedRows } from '../../test/harness/stored.ts';
import { tablesWith } from '../../test/harness/tables-with.ts';
import { territoryLead } from '../../test/harness/territories.ts';
import { Visitor } from '../../test/harness/visitor.ts';
import { onPeople, type World } from '../../test/harness/world.ts';
import { agendaWords } from './agenda/messages.ts';
import { attendanceWords } from './attendance/messages.ts';
import { eventWords } from './core/messages.ts';
import { editWords } from './editing/messages.ts';
import { eventYear, nextEvents } from './public.ts';
import { eraseExpiredRegistrations } from './registrations/actions.ts';
import { participationsOf } from './registrations/history.queries.ts';
import { mailWords, registrationRefusals, registrationWords as w } from './registrations/messages.ts';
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
      /SEQUENCE:4\r\nDTSTAMP:\w+\r\nDTSTART:20261211T080000Z\r\nSUMMARY.*STATUS:CANCELLED/s,
    );
  assert.match((await visitor.get('/agenda')).text, /Café des start-up.*Annulé/s);
  const copy = await saveForm(
    lead,
    `${events}/nouveau?depuis=${id}`,
    { day: '12/01/2027' },
    formWords.saveDraft.fr,
  );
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
    const path = '/territoires/armor/agenda/cafe-des-start-up';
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
  assert.match(sent.path, /^\/envois\/[\w-]+\?envoyes=2$/);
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
    assert.ok(paths('.page-actions > a').includes(`${event}/modifier`));
    for (const step of ['annulation', 'suppression'])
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

const toldOf = (world: World, kind: keyof typeof mailWords) =>
  mailedTo(world, `${mailWords[kind].fr[0]} – Café des start-up`);
const signUp = (who: Visitor, id: string, name: string, more = {}) =>
  who.post(`/agenda/${id}`, { name, email: address(name), ...more });

onPeople(
  'the mail, not the page, says that an address is already registered or is no member’s',
  async (world) => {
    const { team, name, email } = await companyWithManager(world);
    const id = await publishEvent(team, { membersOnly: 'yes' });
    const api = await apiAs(world, 'territory-lead');
    await saveForm(team, '/territoire/adherents/nouvelle', { organisation: name });
    for (const [person, year] of [
      ['ana', 2026],
      ['bob', 2025],
    ] as const)
      await api.done('POST', '/memberships', { name: person, email: address(person), year });
    const visitor = new Visitor(createApp({ ...world.parts, demo: false, smtp: true }));
    const form = (await visitor.get(`/agenda/${id}`)).form(agendaWords.register);
    for (const [person, given] of [
      ['Zoé', email],
      ['Léo', email],
      ['Ana', address('ana')],
      ['Bob', address('bob')],
      ['Eva', address('eva')],
    ])
      assert.equal(
        (await visitor.send(form, { name: person, email: given })).path,
        '/agenda/cafe-des-start-up?envoi=1',
      );
    assert.deepEqual(
      (await readRegistrations(world.ctx, id)).map((row) => row.name),
      ['Zoé', 'Ana'],
    );
    assert.deepEqual(await toldOf(world, 'registered'), [address('ana'), email]);
    assert.deepEqual(await toldOf(world, 'alreadyRegistered'), [email]);
    assert.deepEqual(await toldOf(world, 'membershipEnded'), [address('bob')]);
    assert.deepEqual(await toldOf(world, 'notMember'), [address('eva')]);
    assert.deepEqual((await signUp(world.visitor(), id, 'bob')).refusals(registrationRefusals), {
      email: 'MEMBERS_ONLY',
    });
    await team.send((await team.get(`${events}/${id}/modifier`)).form(eventWords.save), {
      membersOnly: false,
    });
    assert.equal((await signUp(world.visitor(), id, 'bob')).status, 200);
  },
);

onPeople(
  'somebody registered is not asked again, and only a seat’s calendar file has the link',
  async (world) => {
    const { team, manager } = await companyWithManager(world);
    const id = await publishEvent(team, {
      venue: 'online',
      online: 'https://visio.invalid/x',
      capacity: '1',
    });
    const [path, visitor] = [`/agenda/${id}`, world.visitor()];
    await manager.send((await manager.get(path)).form(agendaWords.register), {});
    const page = await manager.get(path);
    page.shows(agendaWords.standings.fr.registered).lacks(agendaWords.register, agendaWords.wait);
    const own = await manager.send(page.form(agendaWords.viewOwn), {});
    for (const [who, from, hasLink] of [
      [manager, page, true],
      [visitor, own, true],
      [visitor, page, false],
      [visitor, await signUp(visitor, id, 'bob'), false],
    ] as const)
      assert.equal(
        (await who.follow(from, agendaWords.addToCalendar)).body.includes('visio.invalid'),
        hasLink,
      );
    assert.equal((await team.post(path, { act: 'open' })).status, 404);
  },
);

onPeople('an event’s questions are answered, corrected, exported, copied and erased', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const id = await publishEvent(lead, {});
  const [editor, list] = [`${events}/${id}/questionnaire`, `${events}/${id}/inscrits`];
  for (const labelFr of ['Repas', 'Fonction'])
    await lead.send((await lead.get(`${editor}?ajout=question`)).form(editorWords.save), { labelFr });
  const refused = await signUp(visitor, id, 'ana', { email: 'ana', reply2: 'Gérante' });
  assert.deepEqual(Object.keys(refused.refusals(registrationRefusals)), ['email', 'reply1']);
  const redrawn = await signUp(visitor, id, 'ana', { reply2: 'Gérante', redraw: 'refresh' });
  const own = await visitor.send(redrawn.form(agendaWords.register), { reply1: 'Poisson' });
  await visitor.send(own.form(eventWords.save), { name: 'Ana', reply1: 'Zqlégumes' });
  const row = await storedRow(world, 'events.registration', { name: 'Ana' });
  await lead.post(editor, { act: 'remove', key: '2' });
  await saveForm(lead, `${list}/${row.id}`, { organisation: 'Algo' });
  const { territory_id } = await storedRow(world, 'events.event', { id });
  const reader = { ...world.ctx, territory: await findScope(world.ctx, 'territory', String(territory_id)) };
  const subject = { ids: [], names: ['Algo Lab SAS'] };
  assert.deepEqual(await participationsOf(reader, subject, 5), []);
  await saveForm(lead, `${list}/${row.id}`, { organisation: 'Algolab' });
  assert.equal((await participationsOf(reader, subject, 5)).length, 1);
  await saveForm(lead, `${list}/nouvelle`, { name: 'Bob' });
  assert.partialDeepStrictEqual(await exported(lead, await lead.get(list)), [
    { Organisation: 'Algolab', Repas: 'Zqlégumes', Fonction: 'Gérante' },
    { Repas: '' },
  ]);
  const read = await (await apiAs(world, 'territory-lead')).done('GET', `/registrations/${row.id}`);
  assert.deepEqual(
    read.answers.map((one) => one.value),
    ['Zqlégumes', 'Gérante'],
  );
  const copy = await saveForm(
    lead,
    `${events}/nouveau?depuis=${id}`,
    { day: '12/01/2027' },
    formWords.saveDraft.fr,
  );
  (await lead.get(copy.path.replace(/inscrits.*/, 'questionnaire'))).shows('Repas');
  await eraseAddress(world, address('ana'));
  assert.deepEqual(await tablesWith(world, 'Zqlégumes'), []);
});

onPeople('a picture is public with its event, and can be described again or removed', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const id = await publishEvent(lead, {});
  const save = async (answers) =>
    lead.send((await lead.get(`${events}/${id}/image`)).form(eventWords.save), answers);
  const png = await sharp({ create: { width: 320, height: 180, channels: 3, background: 'red' } })
    .png()
    .toBuffer();
  assert.equal((await save({ files: new File([png.subarray(0, 60)], 'a.png'), altFr: 'Salle' })).status, 422);
  await save({ files: new File([png], 'a.png'), altFr: 'Salle' });
  await save({ altFr: 'La salle' });
  const { root } = await visitor.get(`/agenda/${id}`);
  const source = root.querySelector('main img[alt="La salle"]').getAttribute('src');
  assert.ok(root.querySelector('[property="og:image"]').getAttribute('content').endsWith(source));
  const { headers } = await visitor.raw(source);
  assert.equal(headers.get('content-type'), 'image/jpeg');
  assert.equal(headers.get('cross-origin-resource-policy'), 'cross-origin');
  const copy = await saveForm(
    lead,
    `${events}/nouveau?depuis=${id}`,
    { day: '12/01/2027' },
    formWords.saveDraft.fr,
  );
  const title = encodeURIComponent(root.querySelector('h1').text);
  for (const path of ['/sitemap.xml', `/recherche?q=${title}`])
    assert.deepEqual(
      new Set((await visitor.get(path)).body.match(/(?<=\/agenda\/)[\w-]+/g)),
      new Set(['cafe-des-start-up']),
    );
  await save({ remove: true });
  assert.equal((await visitor.raw(source)).status, 404);
  const draft = `/agenda/${copy.path.split('/')[3]}/image.jpg`;
  assert.deepEqual([(await lead.raw(draft)).status, (await visitor.raw(draft)).status], [200, 404]);
  assert.equal(JSON.parse((await lead.get('/journal/verification?format=json')).body).intact, true);
});

onPeople('those who have a seat get one reminder, if the team asked for it', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await signUp(world.visitor(), await publishEvent(lead, {}), 'cleo');
  const id = await publishEvent(lead, { capacity: '1', sendsReminder: 'yes' });
  for (const name of ['ana', 'bob']) await signUp(world.visitor(), id, name);
  const remindedAt = async (moment: string) => {
    world.at(moment);
    await runTask(world, 'events');
    return toldOf(world, 'reminder');
  };
  assert.deepEqual(await remindedAt('2026-12-09T07:45:00Z'), []);
  await switchArea(world, 'events', false);
  assert.deepEqual(await remindedAt('2026-12-09T08:00:00Z'), []);
  await switchArea(world, 'events', true);
  for (const hour of ['08', '15'])
    assert.deepEqual(await remindedAt(`2026-12-09T${hour}:00:00Z`), [address('ana')]);
  await saveForm(await world.enter('mandate/territory-lead'), `${events}/${id}/modifier`, {
    day: '17/12/2026',
  });
  assert.equal((await remindedAt('2026-12-16T20:00:00Z')).length, 2);
});

onPeople('a registration arrives through the API, and waits if the event is full', async (world) => {
  const id = await publishEvent(await world.enter('mandate/territory-lead'), { capacity: '1' });
  await runRecipeTwice(world, 'A registration arrives', {
    EVENT: id,
    NAME: 'Ana "N\'Diaye"',
    EMAIL: address('Ana+x'),
  });
  const ana = await storedRow(world, 'events.registration', { state: 'registered', email: address('ana+x') });
  assert.deepEqual(await toldOf(world, 'registered'), [address('ana+x')]);
  const api = await apiAs(world, 'territory-lead');
  const body = { eventId: id, name: 'Bob', email: address('bob'), notify: false };
  const bob = await api.done('POST', '/registrations', body);
  assert.deepEqual([bob.state, await toldOf(world, 'waiting')], ['waiting', []]);
  assert.partialDeepStrictEqual((await api.send('POST', '/registrations', body)).body.errors, [
    { field: 'email', code: 'ALREADY_REGISTERED' },
  ]);
  assert.equal((await api.all('/registrations?limit=1')).length, 2);
  await api.done('PATCH', `/registrations/${bob.id}`, { ...bob, organisation: 'Brume' });
  await api.done('DELETE', `/registrations/${ana.id}`);
  assert.deepEqual(await api.all('/registrations'), [{ ...bob, organisation: 'Brume', state: 'registered' }]);
});

onPeople('in another time zone a day stays that day, and hours stay if the form says so', async (world) => {
  const [lead, administrator] = [
    await world.enter('mandate/territory-lead'),
    await world.enter('mandate/administrator'),
  ];
  for (const hour of ['', '18h']) await publishEvent(lead, { day: '10/02/2027', hour });
  const boundsIn = async (timeZone: string, keepsEventHours: boolean) => {
    await administrator.send((await administrator.get('/site/reglages')).form(settingsWords.save), {
      timeZone,
      keepsEventHours,
    });
    return (await lead.get('/agenda.ics')).body.match(/^DT(START|END).*/gm);
  };
  const bounds = ['DTSTART;VALUE=DATE:20270210', 'DTEND;VALUE=DATE:20270211', 'DTSTART:20270211T040000Z'];
  try {
    assert.deepEqual(await boundsIn('Pacific/Tahiti', true), bounds);
    assert.deepEqual(await boundsIn('Pacific/Noumea', false), bounds);
  } finally {
    setTimeZone(defaultTimeZone);
  }
});

onPeople('a replaced question takes over the answers only if the team says so', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const id = await publishEvent(lead, {});
  const [editor, list] = [`${events}/${id}/questionnaire`, `${events}/${id}/inscrits`];
  const save = async (query: string, labelFr: string) =>
    lead.send((await lead.get(`${editor}?${query}`)).form(editorWords.save), { labelFr });
  await save('ajout=question', 'Repa');
  await signUp(world.visitor(), id, 'ana', { reply1: 'Poisson' });
  assert.equal((await save('question=1', 'Repas')).status, 200);
  const asked = await save('question=1', 'Menu');
  const [field = ''] = Object.keys(asked.refusals(followRefusals));
  await lead.send(asked.form(editorWords.save), { [field]: 'yes' });
  assert.partialDeepStrictEqual(await exported(lead, await lead.get(list)), [{ Menu: 'Poisson' }]);
  await lead.send((await save('question=1', 'Fonction')).form(editorWords.save));
  assert.partialDeepStrictEqual(await exported(lead, await lead.get(list)), [
    { Repa: 'Poisson', Fonction: '' },
  ]);
});

onPeople('somebody who was checked in from the waiting list by mistake waits again', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const id = await publishEvent(lead, { capacity: '1' });
  const door = `${events}/${id}/presences`;
  for (const [name, state] of Object.entries({ Ana: 'registered', Bob: 'waiting', Cléo: 'waiting' }))
    await saveForm(lead, `${events}/${id}/inscrits/nouvelle`, { name, state });
  const states = async () => (await readRegistrations(world.ctx, id)).map((row) => row.state);
  // Two people at the door tick the same name.
  for (const page of [await lead.get(door), await lead.get(door)])
    await lead.submit(page, `${attendanceWords.checkIn.fr}, Cléo`);
  assert.deepEqual(await states(), ['registered', 'waiting', 'registered']);
  await lead.submit(await lead.get(door), `${attendanceWords.undo.fr}, Cléo`);
  await lead.submit(await lead.get(door), `${attendanceWords.checkIn.fr}, Ana`);
  await lead.submit(await lead.get(door), `${attendanceWords.undo.fr}, Ana`);
  assert.deepEqual(await states(), ['registered', 'waiting', 'waiting']);
});

onPeople('a place that is given back in a cancelled event is not confirmed', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const id = await publishEvent(lead, {});
  await world.visitor().post(`/agenda/${id}`, { name: 'Ana', email: address('ana') });
  await deliveredMail(world);
  const page = await lead.get(`${events}/${id}/inscrits/selection/retrait?selection=tout`);
  const removed = await lead.submit(page, w.remove.fr);
  await lead.submit(await lead.get(`${events}/${id}/annulation`), editWords.steps.fr.cancel);
  await deliveredMail(world);
  await lead.submit(removed, w.undo.fr);
  assert.deepEqual(
    (await deliveredMail(world)).map((one) => one.subject.startsWith(mailWords.eventCancelled.fr[0])),
    [true],
  );
});

onPeople('a registrant is told of their removal, and again if it is undone', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const id = await publishEvent(lead, {});
  await world.visitor().post(`/agenda/${id}`, { name: 'Ana', email: address('ana') });
  let page = await lead.get(`${events}/${id}/inscrits/selection/retrait?selection=tout`);
  const told = await correctedAfter(world, async () => {
    page = await lead.submit(page, w.remove.fr);
  });
  assert.deepEqual(told, [address('ana')]);
  await lead.submit(page, w.undo.fr);
  assert.deepEqual(
    (await deliveredMail(world)).map((one) => one.subject.startsWith(mailWords.registered.fr[0])),
    [true],
  );
});
