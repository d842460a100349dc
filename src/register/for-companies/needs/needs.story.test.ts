import assert from 'node:assert/strict';
import { roundKinds } from '#register/actors/figures/data/fact.rules.ts';
import { needExportNames } from '#register/actors/needs/export-names.rules.ts';
import { needLabels, needNames } from '#register/actors/needs/need.rules.ts';
import { publicNeeds, readNeeds } from '#register/actors/needs/queries.ts';
import { panelWords } from '#register/directory/panel/messages.ts';
import { listedNames, saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { companyWithManager } from '../../../../test/harness/company-steps.ts';
import { addFact } from '../../../../test/harness/fact-steps.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../../../../test/harness/import-steps.ts';
import { exported } from '../../../../test/harness/list-steps.ts';
import { mergeProfiles, separateProfile } from '../../../../test/harness/merge-steps.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { lastEntry, outbox, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { answerSurvey, createSurvey, downloadLinks } from '../../../../test/harness/survey-steps.ts';
import { rowsOf } from '../../../../test/harness/table-steps.ts';
import { openTasks } from '../../../../test/harness/task-pages.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, story, type World } from '../../../../test/harness/world.ts';
import { answerWords } from '../survey/messages.ts';
import { needLinkWords, needRefusals, needWords as w } from './messages.ts';

const tab = '/mon-entreprise/besoins';
const table = '/territoire/acteurs';

async function saveNeeds(who: Visitor, path: string, answers: Record<string, string | boolean>) {
  return who.send((await who.get(path)).form(w.save), answers);
}

const listed = (world: World, query: string) => listedNames(world.visitor(), `/acteurs.json?${query}`);
const inTable = async (team: Visitor, query: string) =>
  (await rowsOf(team, query)).map((row) => row.cells['name']);
const apiActors = async (world: World, query: string) =>
  JSON.parse((await world.visitor().get(`/api/v1/actors?${query}`)).body);

async function stored(world: World, id: string) {
  const needs = (await readNeeds(world.ctx, [id])).get(id)?.needs ?? [];
  return needs.map(({ kind, isPublic, endsOn }) => `${kind} ${isPublic ? 'public' : 'team'} ${endsOn}`);
}

async function addCompany(world: World, team: Visitor, name: string) {
  await saveForm(team, '/acteurs/nouveau', { name, kind: 'startup' });
  return (await storedRow(world, 'register.actor', { name })) as { id: string; slug: string; rank: number };
}

onPeople('a company’s needs are public only if it chose so, and lapse without a write', async (world) => {
  world.at('2026-11-23T09:00:00Z');
  const { id, slug, name, manager } = await companyWithManager(world);
  assert.deepEqual(await listed(world, 'need=investors'), []);
  const refused = await saveNeeds(manager, tab, {
    ...{ investors: true, investorsUntil: '2026-11-22', investorsNote: 'zoe@brassik.example' },
    ...{ hiring: true, hiringUntil: '2030-01-01', partners: true, partnersCountries: 'Japon, Syldavie' },
  });
  assert.deepEqual(refused.refusals(needRefusals), {
    investorsNote: 'CONTACT_IN_NOTE',
    investorsUntil: 'END_PAST',
    hiringUntil: 'END_TOO_FAR',
    partnersCountries: 'COUNTRY_UNKNOWN',
  });
  await saveNeeds(manager, tab, {
    ...{
      investors: true,
      investorsAudience: 'public',
      investorsUntil: '2026-11-24',
      investorsNote: '<b>2 M€',
    },
    ...{ hiring: true, hiringNote: 'zqsecret' },
    ...{ partners: true, partnersAudience: 'public', partnersCountries: 'Japon et germany' },
  });
  assert.deepEqual(await stored(world, id), [
    'investors public 2026-11-24',
    'hiring team 2027-05-23',
    'partners public 2027-05-23',
  ]);
  assert.partialDeepStrictEqual(await lastEntry(world), {
    subject: 'register/needs',
    role: 'company_manager',
  });

  world.at('2026-11-24T22:30:00Z');
  const [visitor, team] = [world.visitor(), await world.enter('mandate/territory-lead')];
  const profile = await visitor.get(`/en/acteurs/${slug}`);
  profile.shows(needLabels.investors, '<b>2 M€', 'Germany, Japan');
  profile.lacks(needLabels.hiring, 'zqsecret');
  const links = (await visitor.get('/en/acteurs')).root.querySelectorAll('.need-links a');
  const offered = links.map((one) => /need=(\w+)/.exec(one.attributes['href'] ?? '')?.[1]);
  assert.deepEqual(offered, ['investors', 'partners']);
  const raising = await visitor.follow(
    await visitor.get('/en/acteurs?q=brassik'),
    (lang) => `${needLabels.investors[lang]} 1`,
  );
  assert.match(raising.root.querySelector('.actor-card .need-tags')?.text ?? '', /Raising funds/);
  for (const [query, names] of Object.entries({
    'need=investors': [name],
    'need=hiring': [],
    'need=partners&country=JP': [name],
    'country=IT': [],
  }))
    assert.deepEqual(await listed(world, query), names, query);
  const kindsOf = (actor) => actor.needs.map((need) => need.kind);
  assert.deepEqual((await apiActors(world, 'need=investors')).items.map(kindsOf), [
    ['investors', 'partners'],
  ]);
  assert.deepEqual((await apiActors(world, 'need=hiring')).items, []);
  const api = await apiAs(world, 'territory-lead');
  assert.deepEqual((await api.get('/actors?need=hiring')).body.items.map(kindsOf), [
    ['investors', 'hiring', 'partners'],
  ]);
  assert.deepEqual(await inTable(team, 'needs=hiring'), [name]);
  assert.deepEqual(await inTable(team, 'needs=investors&need_countries=DE'), [name]);
  const chart = async () => (await visitor.get('/acteurs/paysage.csv?need=investors')).body;
  const drawn = await chart();

  // Past midnight in Paris.
  world.at('2026-11-24T23:30:00Z');
  (await visitor.get(`/en/acteurs/${slug}`)).lacks(needLabels.investors);
  (await visitor.get('/en/acteurs?q=brassik')).lacks(needLabels.investors);
  assert.deepEqual(await listed(world, 'need=investors'), []);
  assert.deepEqual((await apiActors(world, 'q=brassik')).items.map(kindsOf), [['partners']]);
  assert.deepEqual(await inTable(team, 'needs=investors'), []);
  assert.notEqual(await chart(), drawn);

  await saveForm(team, `/acteurs/${slug}/modifier`, { visibility: 'team' });
  assert.equal((await publicNeeds(world.ctx, [slug], '2026-11-25')).size, 0);
  await saveForm(team, `/acteurs/${slug}/modifier`, { visibility: 'public', active_until: '2026-11' });
  assert.deepEqual(await listed(world, 'need=partners'), []);
});

onPeople(
  'a company is asked once before a need lapses, and extends or ends it by the link',
  async (world) => {
    world.at('2026-11-23T09:00:00Z');
    const { id, email, manager } = await companyWithManager(world);
    await saveNeeds(manager, tab, { investors: true, investorsUntil: '2026-12-08', hiring: true });
    const links = async () => {
      await runTask(world, 'needs', { publicUrl: 'https://totem.invalid' });
      const mails = await outbox(world, { to: email });
      return mails.flatMap(({ body }) => /\/territoire\/besoins\/[\w-]{43}/.exec(body)?.[0] ?? []);
    };
    assert.deepEqual(await links(), []);
    world.at('2026-11-24T09:00:00Z');
    const [link = ''] = await links();
    assert.deepEqual(await links(), [link]);
    (await manager.get('/mon-entreprise')).shows(w.endsSoon.fr(needNames.investors.fr));
    await openTasks(manager, await manager.get('/mon-entreprise'));

    const reader = world.visitor();
    const asked = await reader.get(link);
    asked.lacks(needNames.hiring);
    const ended = await reader.send(asked.form(needLinkWords.end));
    assert.deepEqual(await stored(world, id), ['investors team 2026-11-23', 'hiring team 2027-05-23']);
    await reader.send(ended.form(needLinkWords.extend));
    await reader.post(link, { need: 'investors', answer: 'extend' });
    await reader.post(link, { need: 'hiring', answer: 'end' });
    assert.deepEqual(await stored(world, id), ['investors team 2027-05-24', 'hiring team 2027-05-23']);

    world.at('2027-05-12T09:00:00Z');
    assert.equal((await reader.get(link)).status, 404);
    assert.equal((await links()).length, 2, 'one more mail, about both needs');
    assert.equal((await storedRows(world, 'register.need_link')).length, 1);
  },
);

onPeople(
  'the team sets needs in the panel and for a selection; undo, export and merges follow',
  async (world) => {
    world.at('2026-11-23T09:00:00Z');
    const team = await world.enter('mandate/territory-lead');
    const [one, two] = [await addCompany(world, team, 'Ondine'), await addCompany(world, team, 'Brassik')];
    const page = `/acteurs/${one.slug}`;
    const saved = await saveNeeds(team, page, { customers: true, customersAudience: 'public' });
    assert.deepEqual(await stored(world, one.id), ['customers public 2027-05-23']);
    await team.send(saved.form(panelWords.undo));
    assert.deepEqual(await stored(world, one.id), []);
    await saveNeeds(team, page, { investors: true, investorsAudience: 'public', investorsNote: 'Série A' });

    const selection = async (query: string, answers) =>
      team.send((await team.get(`${table}/selection/besoins?${query}`)).form(w.save), answers);
    const refused = await selection('selection=tout', { kinds: ['partners'] });
    assert.deepEqual(refused.refusals(needRefusals), { countries: 'COUNTRY_REQUIRED' });
    await selection('selection=tout', {
      kinds: ['investors', 'partners'],
      countries: 'DE',
      endsOn: '2027-01-31',
    });
    assert.deepEqual(await stored(world, one.id), [
      'investors public 2027-01-31',
      'partners team 2027-01-31',
    ]);
    assert.deepEqual(await stored(world, two.id), ['investors team 2027-01-31', 'partners team 2027-01-31']);
    const [, ondine] = await exported(team, await team.get(table), 'csv');
    const cell = (key) => ondine[needExportNames[key].fr];
    assert.deepEqual([cell('needs'), cell('need_countries')], ['Investisseurs ; Partenaires', 'Allemagne']);
    assert.match(cell('need_investors'), /^Public.*2027.*Série A$/);

    await selection(`ligne=${two.rank}`, { kinds: ['partners'], change: 'remove' });
    world.at('2026-11-23T10:00:00Z');
    await mergeProfiles(team, [one.slug, two.slug], 'Brassik');
    assert.deepEqual(await stored(world, two.id), ['investors team 2027-01-31', 'partners team 2027-01-31']);
    assert.deepEqual(await inTable(team, 'needs=partners'), ['Brassik']);
    await saveNeeds(team, `/acteurs/${two.slug}`, { partners: false });
    assert.deepEqual(await inTable(team, 'needs=partners'), []);
    await separateProfile(team, one.slug);
    assert.deepEqual(await listed(world, 'need=investors'), ['Ondine']);
  },
);

onPeople('the survey asks about needs, and its link never shows a team-only one', async (world) => {
  world.at('2026-11-23T09:00:00Z');
  const { id, name, manager, team } = await companyWithManager(world);
  await saveNeeds(manager, tab, {
    hiring: true,
    hiringNote: 'zqsecret',
    customers: true,
    customersAudience: 'public',
  });
  const survey = await createSurvey(team);
  const link = (await downloadLinks(team, `${table}/selection/enquete?selection=tout`)).get(name) ?? '';
  const reader = world.visitor();
  await answerSurvey(reader, link, {
    ...{ customers: [], investors: 'yes', investorsAudience: 'public' },
    ...{ partners: 'yes', partnersCountries: 'Italie', partnersNote: 'zqsecret' },
  });
  assert.doesNotMatch((await reader.get(link)).body, /zqsecret/);
  await answerSurvey(reader, link, { headcount: '12' });
  assert.deepEqual(await listed(world, 'need=investors'), []);
  const decision = await team.get(`${survey}/reponses/decision?selection=tout`);
  decision.shows(needExportNames.need_partners);
  await team.submit(decision, answerWords.accept.fr);
  assert.deepEqual(await stored(world, id), [
    'investors public 2027-05-23',
    'hiring team 2027-05-23',
    'partners team 2027-05-23',
  ]);
});

onPeople(
  'a stage is declared by the company, the team, a file or the API; a later round goes further',
  async (world) => {
    const { slug, name, manager, team } = await companyWithManager(world);
    assert.deepEqual(await listed(world, 'stage=seed'), []);
    await saveNeeds(manager, tab, { stage: 'seed' });
    assert.deepEqual(await listed(world, 'stage=seed'), [name]);
    (await world.visitor().get(`/acteurs/${slug}`)).shows(roundKinds.seed);
    await addFact(team, slug, 'round', { date: '2026-03-14', value: '4000000', kind: 'series_a' });
    assert.deepEqual(
      [await listed(world, 'stage=seed'), await listed(world, 'stage=series_a')],
      [[], [name]],
    );

    await saveForm(team, '/acteurs/nouveau', { name: 'Ondine', kind: 'startup', declared_stage: 'seed' });
    const file = await sendOwnFile(
      team,
      'Nom;Type;Stade de financement\nLezia;Start-up;Seed\nThau;Start-up;Série B\n',
    );
    await confirmImport(team, await checkColumns(team, file, { visibility: 'public' }));
    assert.deepEqual(await listed(world, 'stage=seed'), ['Lezia', 'Ondine']);
    const api = await apiAs(world, 'territory-lead');
    await api.done('PATCH', '/actors/ondine', { declaredStage: 'series_b' });
    const { items } = await apiActors(world, 'stage=series_b');
    assert.deepEqual(
      items.map((one) => `${one.name} ${one.declaredStage}`),
      ['Ondine series_b', 'Thau series_b'],
    );
  },
);

story('the showcase shows and filters public needs until they lapse', async (world) => {
  world.at('2026-11-23T09:00:00Z');
  const team = await world.enter('mandate/territory-lead');
  await saveNeeds(team, '/acteurs/lumivane-fictive', {
    ...{
      partners: true,
      partnersAudience: 'public',
      partnersCountries: 'Norvège',
      partnersUntil: '2026-11-23',
    },
  });
  const names = async (query: string) =>
    (await world.visitor().get(`/en/champions?${query}`)).root
      .querySelectorAll('.champion h3')
      .map((one) => one.text);
  assert.deepEqual(await names('need=partners&partnerCountry=NO'), ['Lumivane']);
  assert.ok((await names('q=photonics')).includes('Lumivane'));
  assert.ok((await names('q=microélectronique')).includes('Lumivane'));
  world.at('2026-11-24T09:00:00Z');
  assert.deepEqual(await names('partnerCountry=NO'), []);
});
