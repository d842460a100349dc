import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import { showcaseWords } from '#champions/showcase/messages.ts';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { visibilities } from '#register/actors/core/visibility.rules.ts';
import { mergeRefusals } from '#register/actors/duplicates/merge.messages.ts';
import { downloadWords } from '#register/directory/download/messages.ts';
import { surveyResults } from '#register/for-companies/survey/results.queries.ts';
import { publishedWords } from '#register/observatory/open-data/still-published.messages.ts';
import { listedNames, saveForm } from '../../../../test/harness/actor-steps.ts';
import { ApiClient, apiAs, faultyFields } from '../../../../test/harness/api-client.ts';
import { criteriaFields, publishCohort, writeRules } from '../../../../test/harness/champions-steps.ts';
import { openLink } from '../../../../test/harness/claim-steps.ts';
import { importFacts } from '../../../../test/harness/fact-steps.ts';
import { mergeProfiles, separateProfile } from '../../../../test/harness/merge-steps.ts';
import { addProspect, prospect } from '../../../../test/harness/prospect.ts';
import { draftReport, publishReport } from '../../../../test/harness/report-steps.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import {
  answerSurvey,
  askToBeListed,
  createSurvey,
  downloadLinks,
} from '../../../../test/harness/survey-steps.ts';
import { rowsOf, save, undo } from '../../../../test/harness/table-steps.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, story, type World } from '../../../../test/harness/world.ts';
import { tableWords } from '../table/messages.ts';

const table = '/territoire/acteurs';
const teamOnly = visibilities.team.fr;

function add(lead: Visitor, name: string, visibility: string): Promise<SeenPage> {
  return saveForm(lead, '/acteurs/nouveau', { name, kind: 'startup', visibility });
}

async function visibilityOf(world: World, slug: string): Promise<unknown> {
  return (await storedRow(world, 'register.actor', { slug })).visibility;
}

async function setForSelection(lead: Visitor, query: string, value: string): Promise<SeenPage> {
  const form = await lead.get(`${table}/selection/valeur?selection=tout&act=visibility&${query}`);
  return lead.send(form.form(tableWords.save), { value });
}

onPeople(
  'the forms ask who sees a company, and a post without the field changes nothing of it',
  async (world) => {
    const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
    const withoutField = async (path: string, changes: Record<string, string>): Promise<void> => {
      const { action, fields } = (await lead.get(path)).form(editWords.save);
      const { visibility: _, ...released } = fields;
      assert.equal((await lead.post(action, { ...released, ...changes })).status, 200);
    };
    await withoutField('/acteurs/nouveau', { name: 'Alpha', kind: 'sme' });
    (await add(lead, 'Beta', 'team')).shows(publishedWords.teamOnly);
    await withoutField('/acteurs/beta/modifier', { website: 'https://beta.example' });
    assert.deepEqual(await listedNames(visitor), ['Alpha']);
    assert.deepEqual(await listedNames(lead), ['Alpha']);
    assert.equal((await saveForm(lead, '/acteurs/beta/modifier', { visibility: 'secret' })).status, 422);

    await saveForm(lead, '/acteurs/beta/modifier', { visibility: 'public' });
    const link = (await openLink(visitor, 'beta', 'ana@beta.example')).path;
    await saveForm(lead, '/acteurs/beta/modifier', { visibility: 'team' });
    assert.equal((await visitor.get(link)).status, 404);
    assert.equal((await askToBeListed(visitor, { name: 'Beta' })).status, 200);
    await (await apiAs(world, 'territory-lead')).done('DELETE', '/actors/beta');
    assert.deepEqual(
      [(await visitor.get('/acteurs/beta')).status, (await lead.get('/acteurs/beta')).status],
      [404, 410],
    );
  },
);

onPeople(
  'the table shows, filters and changes the visibility, for a cell or a selection, with undo',
  async (world) => {
    const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
    const added = await save(
      lead,
      [null, { name: 'Alpha', kind: 'PME', visibility: '' }],
      [null, { name: 'Beta', kind: 'PME', visibility: teamOnly }],
      [null, { name: 'Gamma', kind: 'PME', visibility: 'peut-être' }],
    );
    assert.deepEqual(
      added.rows.map((one) => Object.keys(one.faults)),
      [[], [], ['visibility']],
    );
    const names = async (query = ''): Promise<unknown[]> =>
      (await rowsOf(lead, query)).map((row) => row.cells['name']);
    assert.deepEqual(
      [await names(), await names('q=beta'), await names('visibility=team')],
      [['Alpha', 'Beta'], ['Beta'], ['Beta']],
    );
    assert.deepEqual(await listedNames(visitor), ['Alpha']);
    const [alpha, beta] = await rowsOf(lead);
    (await lead.get(`${table}?fiche=${beta?.key}`)).shows(publishedWords.teamOnly);

    const hidden = await save(lead, [alpha, { visibility: teamOnly }]);
    assert.deepEqual(await listedNames(visitor), []);
    await undo(lead, hidden);
    const published = await setForSelection(lead, 'q=', 'public');
    assert.deepEqual(await listedNames(visitor), ['Alpha', 'Beta']);
    await lead.send(published.form(tableWords.undo), {});
    assert.deepEqual(await listedNames(visitor), ['Alpha']);
    await undo(lead, added);
    assert.deepEqual(await names(), []);
  },
);

onPeople('the API takes and filters the visibility for the team', async (world) => {
  const [api, anybody] = [await apiAs(world, 'territory-lead'), new ApiClient(world)];
  const alpha = await api.done('POST', '/actors', { name: 'Alpha', kind: 'sme' });
  const beta = await api.done('POST', '/actors', { name: 'Beta', kind: 'sme', visibility: 'team' });
  assert.deepEqual([alpha.visibility, beta.visibility], ['public', 'team']);
  assert.equal((await api.done('PATCH', '/actors/beta', { activeFrom: '2020' })).visibility, 'team');
  const names = async (client: ApiClient, query: string): Promise<string[]> =>
    (await client.all(`/actors?${query}`)).map((one) => one.name);
  assert.deepEqual(await names(api, 'kind=sme'), ['Alpha', 'Beta']);
  assert.deepEqual(await names(api, 'visibility=public'), ['Alpha']);
  assert.deepEqual(await names(anybody, 'kind=sme'), ['Alpha']);
  assert.deepEqual(faultyFields(await api.send('PATCH', '/actors/beta', { visibility: 'secret' })), [
    'visibility',
  ]);
  await api.done('PATCH', '/actors/beta', { visibility: 'public' });
  assert.deepEqual(await names(anybody, 'kind=sme'), ['Alpha', 'Beta']);
});

onPeople('neither a merge nor a separation publishes a team-only profile', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  await add(lead, 'Alpha', 'public');
  await add(lead, 'Beta', 'team');
  (await mergeProfiles(lead, ['alpha', 'beta'], 'Alpha')).shows(mergeRefusals.VISIBILITY_DIFFERS);
  await saveForm(lead, '/acteurs/beta/modifier', { visibility: 'public' });
  await mergeProfiles(lead, ['alpha', 'beta'], 'Alpha');
  await saveForm(lead, '/acteurs/alpha/modifier', { visibility: 'team' });
  assert.equal((await visitor.raw('/acteurs/beta')).status, 404);
  await separateProfile(lead, 'beta');
  assert.equal(await visibilityOf(world, 'beta'), 'team');
  assert.deepEqual([(await rowsOf(lead)).length, await listedNames(visitor)], [2, []]);
});

story('the team works with a team-only company as with any other', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const { id, logo } = await addProspect(world, lead);
  const pages = [
    '',
    '.json',
    '/faits',
    '/faits/gestion',
    '/chiffres',
    '/valeurs',
    '/liens',
    '/implantations',
    '/logo',
  ];
  for (const path of [
    ...[...pages, '/unites', '/confirmation', '/fusion'].map((rest) => `/acteurs/${prospect.slug}${rest}`),
    ...['/acteurs/kalray/liens', '/acteurs/suggestions?q=zqpro', '/territoire/contacts'],
    `/acteurs/doublons/kalray/${prospect.slug}`,
    `${table}.csv?q=zqprospect`,
  ]) {
    const { status, body } = await lead.get(path);
    assert.deepEqual([status, body.includes(prospect.name)], [200, true], path);
  }
  const image = await lead.raw(logo);
  assert.deepEqual([image.status, image.headers.get('cache-control')], [200, 'private, no-store']);
  await saveForm(lead, '/territoire/adherents/nouvelle', { organisation: prospect.name });
  await storedRow(world, 'register.membership', { actor_id: id });

  const survey = await createSurvey(lead, { year: '2025' });
  const [link = ''] = (
    await downloadLinks(lead, `${table}/selection/enquete?selection=tout&q=zqprospect`)
  ).values();
  await answerSurvey(visitor, link, { headcount: '12' });
  const decision = await lead.get(`${survey}/reponses/decision?selection=tout`);
  await lead.submit(decision, decision.root.querySelector('main form[method=post] button')?.text ?? '');
  await storedRow(world, 'register.survey_answer', { state: 'accepted' });
  assert.partialDeepStrictEqual(await surveyResults(world.ctx, 2025), { answered: 0, accepted: 0 });
  assert.equal(await visibilityOf(world, prospect.slug), 'team');

  const { action, fields } = (await lead.get('/territoire/donnees')).form(downloadWords.button);
  const zip = await lead.raw(action, { method: 'POST', body: new URLSearchParams(fields) });
  const files = unzipSync(new Uint8Array(await zip.arrayBuffer()));
  for (const name of ['relations.csv', 'faits.csv'])
    assert.match(strFromU8(files[name] ?? assert.fail(name)), /zqprospect/, name);

  await importFacts(
    lead,
    'Entreprise;Fait;Date;Valeur;Investisseurs\nkalray;round;2026-02-02;3 M€;zqprospect\n',
    { confidential: '' },
  );
  assert.match((await lead.get('/acteurs/kalray/faits/gestion')).body, /Zqprospect/);
  for (const path of ['/acteurs/kalray', '/acteurs/faits-entreprises.csv', '/api/v1/facts?actor=kalray']) {
    const { status, body } = await visitor.get(path);
    assert.deepEqual([status, /zqprospect/i.test(body)], [200, false], path);
  }
});

onPeople(
  'what was published stays, the team is told, and what is published next leaves the company out',
  async (world) => {
    const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
    await add(lead, 'Zqalpha', 'public');
    await save(lead, [(await rowsOf(lead, 'q=zqalpha'))[0], { siren: '500000062' }]);
    await add(lead, 'Zqbeta', 'team');
    await add(lead, 'Gamma', 'public');
    await importFacts(lead, 'Nom;CA 2025\nZqalpha;9000 M€\nZqbeta;9000 M€\n', { confidential: '' });
    await publishCohort(
      lead,
      await writeRules(lead, 'Promotion figée', criteriaFields('turnover >= 8000 M€')),
    );
    await publishReport(lead, await draftReport(lead, 2026));
    const publishVersion = async () =>
      lead.submit(await lead.get('/donnees/registre'), 'Publier la version du jour');
    await publishVersion();
    const frozen = [
      '/champions/cohortes/promotion-figee',
      '/rapports-annuels/2026',
      '/donnees/registre/1/acteurs.csv',
    ];
    const showcase = '/champions?cohort=promotion-figee';
    const naming = async (paths: readonly string[]): Promise<string[]> => {
      const found = [];
      for (const path of paths) {
        const { status, body } = await visitor.get(path);
        assert.equal(status, 200, path);
        assert.doesNotMatch(body, /zqbeta/i, path);
        if (/zqalpha/i.test(body)) found.push(path);
      }
      return found;
    };
    assert.deepEqual(await naming([...frozen, showcase]), [...frozen, showcase]);

    assert.match((await visitor.get('/champions/cohortes.csv')).body, /zqalpha,Zqalpha,500000062/);
    const told = await setForSelection(lead, 'q=zqalpha', 'team');
    for (const path of [
      '/champions/cohortes.csv',
      '/champions/cohortes.json',
      '/champions/cohortes/promotion-figee',
      '/attestations/cohortes/promotion-figee',
      '/api/v1/cohorts',
    ])
      assert.doesNotMatch((await visitor.get(path)).withStatus(200).body, /zqalpha|500000062/, path);
    for (const page of [told, await lead.get('/acteurs/zqalpha')])
      for (const path of ['/donnees/registre/1', frozen[0], '/rapports-annuels/2026?edition=1'])
        assert.ok(page.root.querySelector(`.notice a[href="${path}"]`), `${page.path} ${path}`);
    told.shows(publishedWords.effect);
    (await lead.get('/acteurs/zqbeta')).lacks(publishedWords.stillName);
    await lead.send(told.form(tableWords.undo), {});
    const typed = await save(lead, [(await rowsOf(lead, 'q=zqalpha'))[0], { visibility: teamOnly }]);
    assert.ok(typed.message.includes(publishedWords.version.fr(1)), typed.message);
    assert.ok(typed.message.includes(publishedWords.effect.fr), typed.message);

    await publishVersion();
    const live = [showcase, '/champions.csv?cohort=promotion-figee', '/', '/donnees/registre/2/acteurs.csv'];
    assert.deepEqual(await naming([...frozen, ...live]), frozen);
    (await visitor.get(showcase)).shows(filled(showcaseWords.notShown, 1));
    assert.doesNotMatch((await lead.get('/territoire/rapports/2026')).text, /Zqalpha/);
  },
);
