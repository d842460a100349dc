import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import {
  exported,
  mailedTo,
  openMail,
  rowNames,
  sendMail,
  sortLink,
} from '../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { mandateRefusals, mandateWords } from './messages.ts';

const mail = '/mandats/selection/courriel';

onPeople('people come fifty a page, and the export holds every page', async (world) => {
  const administrator = await world.enter('mandate/administrator');
  const members = await administrator.get('/mandats?role=council_member&tri=-nom');
  assert.match(members.text, /124 rôles.*1 à 50 sur 124/);
  assert.equal(rowNames(members)[0], 'Siège 124 (fictif)');
  const next = await administrator.get(members.root.querySelector('a[rel=next]')?.attributes['href'] ?? '');
  assert.equal(rowNames(next)[0], 'Siège 74 (fictif)');
  assert.equal(rowNames(await administrator.get(sortLink(next, 'Personne')))[0], 'Siège 1 (fictif)');
  const rows = await exported(administrator, next);
  assert.equal(rows.length, 124);
  assert.deepEqual(
    rows.slice(50, 100).map((row) => row['Personne']),
    rowNames(next),
  );
  assert.match((await openMail(administrator, next, 'page')).text, /50 destinataires Siège 74 /);
  assert.match((await openMail(administrator, next, 'tout')).text, /124 destinataires Siège 124 /);
  assert.deepEqual(rowNames(await administrator.get('/mandats?q=siege+117')), ['Siège 117 (fictif)']);
  assert.match((await administrator.get('/mandats?q=zzz')).text, /Aucun résultat.*Effacer les filtres/);
});

onPeople('a lead exports and writes to their own team only, whatever the address asks', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const page = await lead.get('/mandats');
  const rows = await exported(lead, page);
  assert.deepEqual(
    rows.map((row) => row['Personne']),
    rowNames(page),
  );
  assert.deepEqual([...new Set(rows.map((row) => row['Organisation']))], ['Digital Grenoble']);

  const foreign = `ligne=${exampleId('mandate/council-member-7')}`;
  assert.match((await lead.get(`${mail}?${foreign}`)).text, /Aucune ligne n’est sélectionnée/);
  assert.equal((await lead.get(`/mandats.csv?selection=lignes&${foreign}`)).status, 400);
  const { fields } = (await openMail(lead, page, [0])).form('Envoyer');
  const forged = await lead.post(mail, {
    ...fields,
    list: foreign,
    subject: 'Réunion de lundi',
    text: 'Bonjour',
  });
  assert.equal(forged.status, 422);
  assert.deepEqual(await mailedTo(world), []);

  const member = await world.enter('mandate/council-member-7');
  for (const path of ['/mandats.xlsx', '/mandats.csv', mail])
    assert.equal((await member.get(path)).status, 403);
});

onPeople(
  'a mailing sent twice leaves once, one mail an address, and the journal names nobody',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await sqlOn(
      world,
      `insert into people.mandate select (jsonb_populate_record(held, jsonb_build_object('id', gen_random_uuid(), 'role', 'territory_editor'))).*
        from people.mandate as held where id = '${exampleId('mandate/territory-lead')}'`,
    );
    const page = await lead.get('/mandats?tri=nom');
    const form = await openMail(lead, page, 'tout');
    const done = await sendMail(lead, form);
    const people = new Set(rowNames(page)).size;
    assert.ok(people < rowNames(page).length);
    assert.match(done.path, new RegExp(`^/envois/[\\w-]+\\?envoyes=${people}$`));
    assert.equal((await sendMail(lead, form)).path, '/mandats?tri=nom');
    assert.equal((await mailedTo(world)).length, people);
    assert.deepEqual(await sqlOn(world, "select data from journal.entry where event = 'mailing.queued'"), [
      { data: { list: '/mandats' } },
    ]);
    assert.match(
      (await world.visitor().get('/boite-locale')).text,
      /Bonjour, à lundi\. -- .*Digital Grenoble Pour répondre, écrivez à \S+@/,
    );
    await sendMail(lead, form, 'Un autre\r\nBcc: objet');
    assert.equal((await mailedTo(world, 'Un autre Bcc: objet')).length, people);
  },
);

onPeople('an administrator signs a mailing with a name and an address only', async (world) => {
  const administrator = await world.enter('mandate/administrator');
  const members = await administrator.get('/mandats?role=council_member');
  await sendMail(administrator, await openMail(administrator, members, [0]));
  const { text } = await world.visitor().get('/boite-locale');
  assert.match(text, /à lundi\. -- .* Pour répondre, écrivez à \S+@/);
  assert.doesNotMatch(text, /Cette instance de Totem/);
});

onPeople(
  'a refused mailing keeps its text and its selection, and changed recipients are shown again',
  async (world) => {
    const administrator = await world.enter('mandate/administrator');
    const form = await openMail(
      administrator,
      await administrator.get('/mandats?role=council_member'),
      [0, 1],
    );
    const refused = await sendMail(administrator, form, '');
    assert.equal(refused.status, 422);
    assert.match(refused.text, /à lundi.*2 destinataires/);
    await sqlOn(world, "update people.person set email = null where name = 'Siège 2 (fictif)'");
    const changed = await sendMail(administrator, refused);
    assert.match(changed.text, /Les destinataires ont changé.*1 destinataire /);
    assert.deepEqual(await mailedTo(world), []);
    await sendMail(administrator, changed);
    assert.equal((await mailedTo(world)).length, 1);
  },
);

onPeople('a message sent after the sign-in expired comes back with its recipients', async (world) => {
  const administrator = await world.enter('mandate/administrator');
  const form = await openMail(administrator, await administrator.get('/mandats?role=council_member'), [0, 1]);
  world.at('2026-11-24T09:00:00Z');
  const signIn = await sendMail(administrator, form);
  await administrator.post('/entrer-comme', { mandate: exampleId('mandate/administrator') });
  const resumed = await administrator.get(
    new URL(signIn.path, 'http://localhost').searchParams.get('vers') ?? '',
  );
  await administrator.submit(resumed, 'Envoyer');
  assert.equal((await mailedTo(world)).length, 2);
});

onPeople('several roles end at once, or none if one is the last administrator’s', async (world) => {
  const administrator = await world.enter('mandate/administrator');
  const path = (...keys: string[]) =>
    `/mandats/selection/fin?${keys.map((key) => `ligne=${exampleId(`mandate/${key}`)}`).join('&')}`;
  const end = async (address: string, day: string) => {
    const { action, fields } = (await administrator.get(address)).form(mandateWords.endSelected.fr);
    return administrator.post(action, { ...fields, day });
  };
  const ends = () =>
    sqlOn(world, 'select ends_on::text from people.mandate where ends_on is not null order by id');
  const before = await ends();
  assert.ok(
    (await administrator.get('/mandats')).root.querySelector('[formaction="/mandats/selection/fin"]'),
  );
  const refused = await end('/mandats/selection/fin?selection=tout&q=fictif', '31/12/2026');
  assert.equal(refused.status, 422);
  assert.ok(refused.text.includes(mandateRefusals.LAST_ADMINISTRATOR.fr));
  const two = path('expert', 'territory-editor');
  assert.ok((await end(two, 'bientôt')).text.includes(mandateRefusals.END_INVALID.fr));
  assert.deepEqual(await ends(), before);
  assert.match((await end(two, '31/12/2026')).text, /2 lignes modifiées/);
  const after = await ends();
  assert.equal(after.length, before.length + 2);
  assert.match((await end(two, '31/01/2027')).text, /0 ligne modifiée/);
  assert.deepEqual(await ends(), after);
  const lead = await world.enter('mandate/territory-lead');
  assert.match((await lead.get(path('expert'))).text, /Aucune ligne n’est sélectionnée/);
});

onPeople('a selection of roles that the reader does not manage says so, and names them', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const shown = await lead.get(`/mandats/selection/fin?ligne=${exampleId('mandate/territory-lead')}`);
  assert.equal(shown.status, 200);
  assert.match(
    shown.text,
    /Vous ne pouvez mettre fin à aucun des rôles sélectionnés.*responsable de l’équipe/,
  );
  assert.equal(shown.root.querySelector('main input[name=day]'), null);
});

const ticked = (...keys: string[]): string =>
  keys.map((key) => `ligne=${exampleId(`mandate/${key}`)}`).join('&');

onPeople('roles ended by mistake are restored together, as new grants in the journal', async (world) => {
  const clerk = await world.enter('mandate/council-secretariat');
  const rows = ticked('council-member-7', 'council-member-8', 'council-member-9');
  const current = async () =>
    (await exported(clerk, await clerk.get('/mandats?role=council_member&etat=in_force'))).length;
  const grants = async () =>
    (await sqlOn(world, "select 1 from journal.entry where event = 'mandate.granted'")).length;
  const before = await grants();
  const list = await clerk.submit(
    await clerk.get(`/mandats/selection/fin?${rows}`),
    mandateWords.endSelected.fr,
  );
  assert.equal(await current(), 121);
  assert.ok(list.root.querySelector('[formaction="/mandats/selection/retablissement"]'));
  await sqlOn(world, "update people.person set name = null, email = null where name = 'Siège 9 (fictif)'");

  const form = await clerk.get(`/mandats/selection/retablissement?${rows}`);
  assert.match(form.text, /jetons d’API non révoqués/);
  const { action, fields } = form.form(mandateWords.restoreSelected.fr);
  for (const ends of ['bientôt', '01/01/2020'])
    assert.equal((await clerk.post(action, { ...fields, ends })).status, 422);
  assert.match((await clerk.post(action, fields)).text, /2 lignes modifiées/);
  await clerk.post(action, fields);
  assert.deepEqual([await current(), await grants()], [123, before + 2]);
});

onPeople(
  'nobody restores their own role, one they do not manage, or one that ended earlier',
  async (world) => {
    const expert = exampleId('mandate/expert');
    await sqlOn(
      world,
      `update people.mandate set ends_on = '2030-01-01'
      where id in ('${exampleId('mandate/administrator')}', '${exampleId('mandate/territory-lead')}')`,
    );
    await sqlOn(world, `update people.mandate set ends_on = starts_on + 1 where id = '${expert}'`);
    for (const [reader, key, isOffered] of [
      ['administrator', 'territory-lead', true],
      ['administrator', 'administrator', false],
      ['administrator', 'expert', false],
      ['territory-lead', 'territory-lead', false],
    ] as const) {
      const person = await world.enter(`mandate/${reader}`);
      const page = await person.get(`/mandats/selection/retablissement?${ticked(key)}`);
      assert.equal(page.root.querySelector('main input[name=ends]') !== null, isOffered, `${reader}, ${key}`);
    }
  },
);

onPeople('ending a councillor’s role warns that the seat stays filled', async (world) => {
  const clerk = await world.enter('mandate/council-secretariat');
  const administrator = await world.enter('mandate/administrator');
  const pages = (key: string) => [
    `/mandats/${exampleId(`mandate/${key}`)}`,
    `/mandats/selection/fin?${ticked(key)}`,
  ];
  const link = '.notice a[href$="/conseil/membres"]';
  for (const path of pages('council-member-7')) {
    assert.ok((await clerk.get(path)).root.querySelector(link), path);
    const page = await administrator.get(path);
    assert.match(page.text, /compte toujours pour le quorum/);
    assert.equal(page.root.querySelector(link), null);
  }
  for (const path of pages('expert')) assert.doesNotMatch((await administrator.get(path)).text, /quorum/);
});
