import assert from 'node:assert/strict';
import { figuresToChange } from '#register/actors/company-facts/visibility.rules.ts';
import { domains } from '#register/actors/core/vocabulary.rules.ts';
import { readFigures } from '#register/actors/figures/data/figures.queries.ts';
import { storedFigures } from '#register/actors/publishing/queries.ts';
import { claimWords } from '#register/actors/updates/claims.messages.ts';
import { companySettingsPath } from '#register/community/companies/settings.rules.ts';
import { inboxPath } from '#register/directory/inbox/decision.rules.ts';
import { actorVersions } from '#register/directory/workspace/versions.queries.ts';
import { domainBox } from '#register/team-table/editing/rules.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import {
  addColleague,
  companyWithManager,
  followSignInLink,
} from '../../../../test/harness/company-steps.ts';
import { addFact, importFacts } from '../../../../test/harness/fact-steps.ts';
import { someSource } from '../../../../test/harness/import-steps.ts';
import { decide, itemKeys, openItem, undo } from '../../../../test/harness/inbox-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { ownFigures, proposeFigure, waitAMinute } from '../../../../test/harness/publishing-steps.ts';
import { lastEntry, outbox, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { answerSurvey, createSurvey, downloadLinks } from '../../../../test/harness/survey-steps.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { answerWords, questionnaireWords } from '../survey/messages.ts';
import { ownFigureWords as figureWords, ownFigureRefusals } from './figures.messages.ts';
import { ownPageRefusals, ownPageWords as w } from './messages.ts';

const tab = '/mon-entreprise/page';
const svg =
  '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="40"><circle cx="20" cy="20" r="15"/></svg>';
const sendLogo = async (who: Visitor) =>
  who.send((await who.get(tab)).form(w.save), { files: new File([svg], 'logo.svg') });

onPeople('a company previews and edits its filled-in page; what the team accepts shows', async (world) => {
  const fields = { summary_fr: 'Texte de l’équipe', website: 'https://brassik.example' };
  const { slug, manager, team } = await companyWithManager(world, { fields });
  const shown = () => world.visitor().get(`/acteurs/${slug}`);
  const page = await manager.follow(await manager.get(`/acteurs/${slug}`), w.edit);
  assert.match((await manager.get(`/acteurs/${slug}/modifier`)).path, /^\/mon-entreprise\/page/);
  assert.partialDeepStrictEqual(page.form(w.save).fields, fields);

  const previewed = await manager.send(page.form(w.showPreview), { summary_fr: 'Bières sans alcool' });
  previewed.find('region', w.preview).shows('Bières sans alcool');
  const refused = await manager.send(previewed.form(w.save), { name: '', links: 'javascript:alert(1)' });
  assert.deepEqual(refused.refusals(ownPageRefusals), { name: 'NAME_INVALID', links: 'LINKS_INVALID' });
  const first = await manager.send(previewed.form(w.save));
  first.shows(w.waiting.fr('Résumé en français'));
  await manager.send(first.form(w.save), {
    summary_en: 'Alcohol-free beer',
    links: 'https://jobs.example/brassik',
  });
  await sendLogo(manager);
  (await manager.get('/mon-entreprise')).link(w.waitingTitle);
  (await shown()).lacks('Bières sans alcool', 'jobs.example');
  assert.equal(itemKeys(await team.get(inboxPath)).length, 2, 'the second edit replaced the first');

  await decide(team, await openItem(team, 'corrections'), 'accept');
  await decide(team, await openItem(team, 'logos'), 'refuse');
  (await shown()).shows('Bières sans alcool', 'jobs.example');
  (await world.visitor().get(`/en/acteurs/${slug}`)).shows('Alcohol-free beer');
  const after = await manager.get(tab);
  after.shows(w.logoRefused);
  await manager.send(after.form(w.save), { website: '' });
  await decide(team, await openItem(team, 'corrections'), 'refuse', { reason: 'Le site répond.' });
  (await manager.get(tab)).shows(w.refused.fr('Site', 'Le site répond.'));
  await team.send((await team.get(`/acteurs/${slug}`)).form(w.removeLinks));
  (await shown()).lacks('jobs.example');
});

onPeople(
  'without review an edit shows at once, a new name still waits, and another company changes nothing',
  async (world) => {
    const { id, slug, name, manager, team } = await companyWithManager(world);
    const other = await companyWithManager(world, {
      name: 'Thau (fictive)',
      email: 'ana@thau.invalid',
      team,
    });
    await saveForm(team, companySettingsPath, { edits: 'direct' });
    await manager.send((await manager.get(tab)).form(w.save), {
      name: 'Brasserie K',
      summary_fr: 'Bières',
    });
    assert.partialDeepStrictEqual(await lastEntry(world), {
      event: 'company.page_edited',
      role: 'company_manager',
    });
    await sendLogo(manager);
    assert.partialDeepStrictEqual(await storedRow(world, 'register.actor', { id }), {
      name,
      summary_fr: 'Bières',
    });
    assert.ok((await storedRow(world, 'register.logo', { actor_id: id }))['sha256']);
    const waiting = async () =>
      itemKeys(await team.get(inboxPath)).filter((key) => !key.startsWith('doublons'));
    assert.deepEqual(
      (await waiting()).map((key) => key.split('.')[0]),
      ['corrections'],
    );
    await manager.send((await manager.get(tab)).form(w.save), { name });
    assert.deepEqual(await waiting(), []);

    assert.equal(
      (await other.manager.post(`${tab}?entreprise=${slug}`, { act: 'page', summary_fr: 'x' })).status,
      404,
    );
    assert.equal((await other.manager.get(`/acteurs/${slug}/modifier`)).status, 403);
    (await other.manager.get(`/acteurs/${slug}`)).lacks(w.edit);
  },
);

onPeople('a founder chooses to be shown, and a manager chooses which figures are public', async (world) => {
  const { id, slug, name, email, manager, team } = await companyWithManager(world);
  const shown = () => world.visitor().get(`/acteurs/${slug}`);
  await addFact(team, slug, 'headcount', { date: '2025', value: '217' });
  (await shown()).lacks('Zoé Martin');
  (await shown()).shows('217');
  await manager.send((await manager.get(tab)).form(w.save), { shown: true, jobTitle: 'Présidente' });
  await manager.send((await manager.get(tab)).form(w.save), {
    headcount: 'confidential',
    accounts: 'public',
  });
  (await shown()).shows('Zoé Martin (fictive), Présidente');
  (await shown()).lacks('217', email);

  // The choice also holds for what the survey, the team and an import record later.
  const survey = await createSurvey(team);
  const [link = ''] = (
    await downloadLinks(team, '/territoire/acteurs/selection/enquete?selection=tout')
  ).values();
  const asked = await world.visitor().get(link);
  assert.deepEqual(asked.field('confidential').values, ['headcount']);
  assert.deepEqual(asked.field('author').values, ['Zoé Martin (fictive)']);
  asked.shows(questionnaireWords.hidden);
  asked.lacks(email);
  await answerSurvey(world.visitor(), link, { headcount: '318', turnover: '500', confidential: [] });
  await team.submit(await team.get(`${survey}/reponses/decision?selection=tout`), answerWords.accept.fr);
  await addFact(team, slug, 'headcount', { date: '2024', value: '116' });
  await importFacts(team, `Nom;Effectif 2023\n${name};45\n`);
  const said = { nameFr: 'Effectif', definitionFr: 'Salariés', countedFr: 'Tous', unitFr: 'personnes' };
  const indicator = (await team.get('/acteurs/indicateurs/nouveau')).root.querySelector('main form');
  const terms = { ...someSource, ...said, measure: 'number', kind: 'end_of_year' };
  await team.post(indicator?.getAttribute('action') ?? '', terms);
  const figure = { indicator: 'effectif', period: '2022', value: '14' };
  await team.post(`/acteurs/${slug}/chiffres/nouveau`, { ...someSource, ...figure });
  const years = async (audience: 'public' | 'team') =>
    (await readFigures(world.ctx, audience, [id])).get(id)?.years.map(({ type, year }) => `${type} ${year}`);
  assert.deepEqual(await years('public'), ['turnover 2026']);
  assert.equal((await years('team'))?.length, 6);
  const publishing = { confidential: false, groups: ['headcount'], year: null } as const;
  assert.deepEqual(figuresToChange(await storedFigures(world.ctx, [id]), publishing), []);

  await manager.send((await manager.get(tab)).form(w.save), { headcount: 'public' });
  await sqlOn(world, `update register.contact set name = 'Léo Petit' where email = $1`, [email]);
  (await shown()).shows('217');
  (await shown()).lacks('Léo Petit', 'Zoé Martin');
});

onPeople('accepted links are in the files, the API and the webhooks’ versions', async (world) => {
  const { id, slug, manager, team } = await companyWithManager(world);
  const links = ['https://jobs.example/brassik', 'https://video.example/@brassik'];
  const read = async (path: string) => (await world.visitor().raw(path)).text();
  const answers = async () => [
    JSON.parse(await read(`/api/v1/actors/${slug}`)).otherLinks,
    JSON.parse(await read(`/acteurs/${slug}.json`)).actor.otherLinks,
    JSON.parse(await read('/acteurs.json')).actors[0].otherLinks,
    JSON.parse(await read('/acteurs.geojson')).features[0].properties.other_links,
  ];
  const none = [[], undefined, undefined, []];
  const territory = {
    id: String((await storedRow(world, 'register.actor', { id }))['territory_id']),
    slug: '',
    main: true,
  };
  const version = async () => (await actorVersions({ ...world.ctx, territory }))[0]?.version;
  const [csvBefore, versionBefore] = [await read('/acteurs.csv'), await version()];

  const sent = await manager.send((await manager.get(tab)).form(w.save), { links: links.join('\n') });
  assert.equal(sent.status, 200, sent.text);
  assert.deepEqual(await answers(), none);
  await decide(team, await openItem(team, 'corrections'), 'accept');
  assert.deepEqual(await answers(), [links, links, links, links]);
  const [head, row] = csvBefore.split(/\r?\n/);
  assert.deepEqual((await read('/acteurs.csv')).split(/\r?\n/).slice(0, 2), [
    head,
    `${row?.slice(0, -2)}${links.join(' | ')},,`,
  ]);
  assert.notEqual(await version(), versionBefore);

  await team.send((await team.get(`/acteurs/${slug}`)).form(w.removeLinks));
  assert.deepEqual([await answers(), await version()], [none, versionBefore]);
});

onPeople(
  'an announced round goes through the inbox to the home page and the feed, and can be corrected',
  async (world) => {
    world.at('2026-11-23T09:00:00Z');
    const company = await companyWithManager(world);
    const { manager, team, id } = company;
    const feed = async () =>
      [
        ...(await world.visitor().get('/en/acteurs.atom')).body.matchAll(
          /<id>(.*?)<\/id>\s*<title>.*?(\d,000,000)/g,
        ),
      ].map(([, entry, amount]) => [entry, amount]);
    const refused = await proposeFigure(company, 'round', { date: '2031', value: '4 M€' });
    assert.deepEqual(refused.refusals(ownFigureRefusals), { date: 'DATE_TO_COME' });
    await manager.send(refused.form(figureWords.send), { date: '11/2026' });
    (await manager.get('/mon-entreprise')).shows(figureWords.waiting);
    assert.deepEqual(await feed(), []);
    waitAMinute(world);
    await decide(team, await openItem(team, 'chiffres'), 'accept');
    const [[entry, amount]] = await feed();
    assert.equal(amount, '4,000,000');
    (await world.visitor().get('/')).shows('4 M€');

    const page = await manager.get(ownFigures);
    page.shows(figureWords.published);
    const correction = await manager.follow(page, figureWords.correct);
    await manager.send(correction.form(figureWords.send), { value: '5 M€', reason: 'Extension' });
    waitAMinute(world);
    const decided = await decide(team, await openItem(team, 'chiffres'), 'accept');
    assert.deepEqual(await feed(), [[entry, '5,000,000']]);
    await undo(team, decided);
    const rounds = async () =>
      (await storedFigures(world.ctx, [id])).filter((one) => one.stands).map((one) => one.subject);
    assert.deepEqual(await rounds(), ['round 2026 400000000']);
    await decide(team, await openItem(team, 'chiffres'), 'accept');
    assert.deepEqual(await rounds(), ['round 2026 500000000']);
    await addFact(team, company.slug, 'round', { date: '2019', value: '1 M€' });
    assert.equal((await feed()).length, 1, 'an old round is no news');
  },
);

onPeople(
  'a waiting figure is replaced, refused or cancelled, and a member reads no confidential one',
  async (world) => {
    const company = await companyWithManager(world);
    const { manager, team } = company;
    await addColleague(manager, { name: 'Sam', email: 'sam@brassik.invalid' });
    const { visitor: member } = await followSignInLink(world, 'sam@brassik.invalid');
    await proposeFigure(company, 'headcount', { value: '731' });
    const sent = await proposeFigure(company, 'headcount', { value: '732', confidential: 'yes' });
    sent.shows('732');
    assert.equal(itemKeys(await team.get(inboxPath)).length, 1);
    (await member.get(ownFigures)).lacks('732', figureWords.cancel);
    const cancellation = sent.form(figureWords.cancel);
    assert.equal((await member.post(cancellation.action, cancellation.fields)).status, 404);
    await manager.send(cancellation);
    assert.deepEqual(itemKeys(await team.get(inboxPath)), []);
    await proposeFigure({ manager: member }, 'headcount', { value: '733' });
    await decide(team, await openItem(team, 'chiffres'), 'refuse', { reason: 'Sans les stagiaires' });
    (await manager.get(ownFigures)).shows(figureWords.refused, 'Sans les stagiaires');
  },
);

onPeople(
  'the account changes a sector, confirms the page and asks to leave, without a claim link',
  async (world) => {
    const fields = { website: 'https://brassik.example', [domainBox('food')]: 'yes' };
    const { id, slug, manager, team, email } = await companyWithManager(world, { fields });
    const claim = `/acteurs/${slug}/revendication`;
    assert.match((await manager.post(claim, { email })).path, /^\/mon-entreprise\/page/);
    const changed = await manager.send((await manager.get(claim)).form(w.save), {
      domains: 'energy',
      'remove-domains': ['food'],
    });
    await manager.send(changed.form(w.save), { summary_fr: 'Du biogaz.' });
    await decide(team, await openItem(team, 'corrections'), 'accept');
    assert.deepEqual((await storedRow(world, 'register.actor', { id }))['domains'], ['energy']);
    assert.ok((await outbox(world, { to: email })).some((mail) => mail.body.includes(domains.food.fr)));

    await manager.send((await manager.get(tab)).form(claimWords.exact));
    await decide(team, await openItem(team, 'corrections'), 'accept');
    await storedRow(world, 'register.actor_confirmation', { actor_id: id });
    const leaving = await manager.send((await manager.get(tab)).form(claimWords.withdraw));
    assert.equal(itemKeys(await team.get(inboxPath)).length, 1);
    await manager.send(leaving.form(w.cancelLeaving));
    assert.deepEqual(itemKeys(await team.get(inboxPath)), []);
    assert.equal((await manager.follow(await manager.get(ownFigures), claimWords.seeSelection)).status, 200);
  },
);

onPeople('a round whose English date reads two ways is refused, and not stored', async (world) => {
  const { manager } = await companyWithManager(world);
  const page = await manager.get('/en/mon-entreprise/chiffres?type=round');
  const button = page.root.querySelector('main [name=date]')?.closest('form')?.querySelector('button');
  const form = page.form(button?.text.trim() ?? '');
  const refused = await manager.send(form, { date: '03/04/2026' });
  assert.deepEqual(Object.keys(refused.refusals()), ['date']);
  assert.deepEqual(await storedRows(world, 'register.company_fact_request'), []);
  await manager.send(form, { date: '3 April 2026' });
  assert.equal((await storedRows(world, 'register.company_fact_request')).length, 1);
});

onPeople('one button saves every part or none', async (world) => {
  const { id, slug, manager, team } = await companyWithManager(world);
  await saveForm(team, companySettingsPath, { edits: 'direct' });
  await addFact(team, slug, 'headcount', { date: '2025', value: '217' });
  const shown = () => world.visitor().get(`/acteurs/${slug}`);
  const form = (await manager.get(tab)).form(w.save);
  assert.deepEqual((await manager.send(form)).refusals(ownPageRefusals), { _form: 'NOTHING_CHANGED' });
  const files = new File([svg], 'logo.svg');
  const all = { summary_fr: 'Bières', shown: true, headcount: 'confidential', files };
  const refused = await manager.send(form, { ...all, links: 'javascript:alert(1)' });
  assert.deepEqual(refused.refusals(ownPageRefusals), { links: 'LINKS_INVALID' });
  (await shown()).shows('217').lacks('Zoé Martin');
  await manager.send(form, all);
  (await manager.send(form, all)).withStatus(200);
  (await shown()).shows('Bières', 'Zoé Martin').lacks('217');
  await storedRow(world, 'register.logo', { actor_id: id });

  await manager.send((await manager.get(tab)).form(w.save), {
    shown: false,
    headcount: 'public',
    remove: true,
  });
  (await shown()).shows('Bières', '217').lacks('Zoé Martin');
  await storedRow(world, 'register.logo', { actor_id: id, sha256: null });
});
