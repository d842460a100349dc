import assert from 'node:assert/strict';
import { correctionWords } from '#evidence/corrections/messages.ts';
import { readAwards } from '#funding/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { commitmentWords } from '#label/candidature/commitments/messages.ts';
import { targetWords } from '#label/candidature/commitments/target.messages.ts';
import { readFiling } from '#label/candidature/filing/queries.ts';
import { figureWords, measureRefusals } from '#label/held/audits/figures.messages.ts';
import { auditWords } from '#label/held/audits/messages.ts';
import { depositHash, depositOf } from '#label/model/deposit-content.rules.ts';
import { directoryIndicators, findCandidature } from '#label/public.ts';
import { callWords } from '#outreach/calls/messages.ts';
import { winnerWords } from '#outreach/winners/messages.ts';
import { mainOrganisation } from '#people/public.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { changeWords } from '#register/actors/change/messages.ts';
import { changePartNames, levelCoverage, newlyListedText, type Split } from '#register/public.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { handOn } from '../../../test/harness/decision-steps.ts';
import { addFact } from '../../../test/harness/fact-steps.ts';
import { takeCount } from '../../../test/harness/figure-steps.ts';
import { events as eventsCall } from '../../../test/harness/funding-steps.ts';
import { sirenOf } from '../../../test/harness/grant-jury-steps.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { LabelLife, labelId, moves } from '../../../test/harness/label-life.ts';
import { addFiled, addLabelled, stepOn } from '../../../test/harness/life-steps.ts';
import {
  allowLoopback,
  company,
  order,
  SimulatedTerritory,
  startSite,
} from '../../../test/harness/network-site.ts';
import { addCandidature, addTerritory, sqlOn } from '../../../test/harness/other-file.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { applyFor, decide, openPlaceCall } from '../../../test/harness/place-steps.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { night, serve, withOtherSite } from '../../../test/harness/two-sites.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { takeWay, waysOn } from '../../../test/harness/ways-forward.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople, story, type World } from '../../../test/harness/world.ts';
import { ownNetworkPath } from '../model/member.rules.ts';
import { readNetwork } from '../national/queries.ts';
import { territoryWords } from '../territory/messages.ts';
import { ownProgress } from '../territory/progress.queries.ts';
import { progressWords } from './messages.ts';
import { networkProgress } from './national.queries.ts';
import { labelProgress } from './queries.ts';

const audit = '/instruction/essai/audit';
const partsOf = ({ parts }: Split): number[] => Object.values(parts).map((one) => one.change);

async function importList(lead: Visitor, rows: readonly string[], kind = 'sme'): Promise<void> {
  (await confirmImport(lead, await judgeList(lead, rows.join('\n'), { kind }))).withStatus(200);
}

/** Sends the form of this page that posts to `path`. */
async function submit(who: Visitor, page: string, path = page, answers = {}): Promise<void> {
  const way = waysOn(await who.get(page)).find((one) => one.path.endsWith(path));
  assert.ok(way, path);
  (await takeWay(who, way, answers)).withStatus(200);
}

async function pledge(lead: Visitor, indicator: string, value: string): Promise<void> {
  const form = (await lead.get('/candidatures/essai/dossier/engagements')).form(commitmentWords.add);
  const target = { target_indicator: indicator, target_value: value };
  (
    await lead.send(form, { wording: 'Créer des emplois', owner: 'Métropole', kind: 'result', ...target })
  ).withStatus(200);
}

/** 30 companies with 1,455 jobs and a laboratory with 400. The dossier counts both, types its six other figures and pledges 1,600 jobs. */
async function fileDossier(world: World) {
  await addTerritory(world, 'essai');
  await addCandidature(world, { slug: 'essai', territory: 'essai', state: 'draft' });
  const lead = await world.enter('mandate/essai-lead');
  await importList(lead, [
    'Nom;Effectif 2026',
    ...Array.from({ length: 30 }, (_, rank) => `Atelier ${rank};${34 + rank}`),
  ]);
  await importList(lead, ['Nom;Effectif 2026', 'Laboratoire des marées;400'], 'academic');
  for (const key of ['entreprises', 'emplois']) await takeCount(lead, '/candidatures/essai', key);
  const candidature = await findCandidature(world.ctx, 'essai');
  const { indicators } = candidature.call.content;
  for (const { key } of indicators.slice(2))
    await submit(lead, `/candidatures/essai/dossier/chiffres/${key}`, key, {
      value: '12',
      sourceTitleFr: 'Enquête',
      asOf: '2026',
    });
  await pledge(lead, 'emplois', '1600');
  const content = depositOf((await readFiling(world.ctx, candidature)).toFreeze, 1, world.ctx.now(), '');
  await sqlOn(
    world,
    `insert into label.deposit (id, candidature_id, number, at, person_id, mandate_id, content, sha256, pieces)
     values ($1, $1, 1, $2, $3, $4, $5, $6, '[]')`,
    [
      labelId,
      content.at,
      exampleId('person/essai-lead'),
      exampleId('mandate/essai-lead'),
      JSON.stringify(content),
      depositHash(content),
    ],
  );
  await sqlOn(world, `update label.candidature set standing = 'real', state = 'advised' where id = $1`, [
    labelId,
  ]);
  return indicators.map((one) => one.name);
}

for (const baseline of ['frozen by the decision', 'taken from the dossier'])
  story(
    `1,455 company jobs become 1,515, not 1,915, and miss a pledge of 1,600: baseline ${baseline}`,
    async (world) => {
      const [companies, jobs, ...typed] = await fileDossier(world);
      const life = new LabelLife(world);
      const isFrozen = baseline.startsWith('frozen');
      if (isFrozen) await handOn(world, 'labelled', {}, '/decisions/essai');
      await (isFrozen ? life.take(moves.sign) : stepOn(world, 'essai', 'labelled'));
      assert.equal((await storedRows(world, 'network.baseline')).length, Number(isFrozen));
      await life.take(moves.publishCommitments);
      await life.on('2027-11-01');
      const jobsRow = async () =>
        (await world.visitor().get('/candidatures/essai/suivi')).row(
          progressWords.caption,
          directoryIndicators.territory_jobs,
        );
      (await jobsRow()).shows(filled(progressWords.notMeasured, '2026'));
      await addFact(await life.as('lead'), 'atelier-0', 'headcount', { date: '2027', value: '94' });
      (await jobsRow()).shows('1 455', '1 515', '1 600', filled(progressWords.progress, 41));

      const office = await life.as('office');
      const page = await office.post(audit, {});
      page.lacks('1 915', auditWords.apart);
      page.row(auditWords.figures, jobs).shows('1 455', '1 515', '1 600', figureWords.missed);
      page.row(auditWords.figures, companies).shows('30', auditWords.same);
      const notMeasured = filled(figureWords.notMeasuredSince, '2026', false);
      page.row(auditWords.figures, directoryIndicators.other_jobs).shows('400', notMeasured);
      assert.equal(typed.length, 6);
      for (const row of page.rows(auditWords.figures).slice(2, 8)) row.shows(notMeasured);
      page.row(progressWords.split, changePartNames.same).cell(changeWords.change).is('+60');
      const summary = JSON.parse(
        await (await office.raw('/territoires/essai/.well-known/totem.json')).text(),
      );
      assert.partialDeepStrictEqual(summary.totals, [{ measure: 'jobs', year: 2027, value: 1915 }]);

      const send = async (answers) =>
        office.send((await office.get(`${audit}?chiffre=evenements`)).form(figureWords.save), answers);
      const events = async (answers) => (await send(answers)).withStatus(200).rows(auditWords.figures)[6];
      assert.deepEqual((await send({ reason: 'Même agenda.' })).refusals(measureRefusals), {
        reason: 'NOTHING_TO_COMPARE',
      });
      (await events({ value: '15', asOf: '2027', perimeter: 'Agglomération', source: 'Agenda' })).shows(
        auditWords.apart,
      );
      (await events({ reason: 'Même agenda.' })).shows(filled(auditWords.by, '+3'), 'Même agenda.');
      (await events({ value: '', reason: '' })).shows(notMeasured);

      const lead = await life.as('lead');
      await pledge(lead, 'emplois', '200');
      const warnings = await lead.get('/candidatures/essai/dossier/engagements');
      warnings.shows((lang) => targetWords.alreadyMet[lang](jobs[lang], '200', '1 515'));
      warnings.lacks((lang) => targetWords.alreadyMet[lang](jobs[lang], '1 600', '1 515'));
    },
  );

onPeople(
  'a territory on its own site and its office split one change alike, and drop what is hidden',
  (world) =>
    withOtherSite(world, async (home) => {
      const programme = await ownProgramme(home);
      let lead = await programme.person('Anne', ['territory_lead', 'armor']);
      await importList(lead, ['Nom;Effectif 2026', 'Alpha;100', 'Bravo;20', 'Cargo;7', 'Delta;53']);
      const life = await LabelLife.start(world);
      await pledge(await life.as('lead'), 'directory:territory_jobs', '1000');
      await life.take(moves.publishCommitments);
      const [site, office] = [await serve(home), await serve(world)];
      await issueCredentials(world.ctx, world.parts.publicUrl);
      await order(world, 'add', site.url, { label: 'essai' });
      await lead.send((await lead.get(ownNetworkPath)).form(territoryWords.follow), { url: office.url });
      await night(world, home);

      for (const one of [world, home]) one.at('2027-10-01T09:00:00Z');
      lead = await programme.person('Yann', ['territory_lead', 'armor']);
      await addFact(lead, 'alpha', 'headcount', { date: '2027', value: '110' });
      await addFact(lead, 'delta', 'headcount', { date: '2027', value: '999', confidential: 'yes' });
      await importList(lead, [
        'Nom;Année de création;Effectif 2026;Effectif 2027',
        'Étoile;2027;;4',
        'Fanal;1990;400;',
      ]);
      await saveForm(lead, '/acteurs/bravo/modifier', { active_until: '2027-03' });
      await submit(lead, '/acteurs/cargo/archiver');
      const bothSides = async () => {
        await night(world, home);
        const territory = await mainOrganisation(home.ctx, 'territory');
        const own = await ownProgress({ ...home.ctx, territory }, home.parts, 2027);
        assert.deepEqual(
          (await networkProgress(world.ctx, 2027)).territories.get('essai').indicators,
          own.indicators,
        );
        return own;
      };
      const { jobs, companies } = await bothSides();
      assert.partialDeepStrictEqual(jobs, {
        baseline: { value: 180, origin: 'decision' },
        present: { value: 567 },
        target: { value: 1000 },
      });
      assert.deepEqual(partsOf(jobs.split), [10, 4, 400, -27]);
      assert.deepEqual(partsOf(companies.split), [0, 1, 1, -2]);
      (await (await world.enter('mandate/programme-office')).post(audit, {})).shows((lang) =>
        newlyListedText(400, lang),
      );

      lead = await programme.person('Lena', ['territory_lead', 'armor']);
      await saveForm(lead, '/acteurs/delta/modifier', { visibility: 'team' });
      assert.partialDeepStrictEqual((await bothSides()).jobs.split, {
        before: { value: 127 },
        change: 387,
        withheld: 1,
      });
      (await world.visitor().get('/candidatures/essai/suivi')).lacks('Delta', 'Cargo', '53', '180');
    }),
);

story(
  'sites of an earlier release: a shared company counts once, and a typed figure needs a declaration',
  async (world) => {
    allowLoopback(world, true);
    const shared = company('Alpha', { siren: '123456782', jobs: { 2026: 100 } });
    const armor = new SimulatedTerritory('Armor', [shared]);
    const iroise = new SimulatedTerritory('Iroise', [shared, company('Bravo', { jobs: { 2026: 5 } })]);
    for (const [slug, territory] of Object.entries({ essai: armor, autre: iroise })) {
      await addFiled(world, (await addLabelled(world, slug)).id, { jobs: 98, commitments: [] });
      await order(world, 'add', (await startSite(() => territory.files())).url, { label: slug });
    }
    const life = new LabelLife(world);
    await pledge(await life.as('lead'), 'emplois', '150');
    await life.take(moves.publishCommitments);
    await night(world);
    await life.on('2027-11-01');
    shared.jobs[2027] = 130;
    iroise.entries.push(company('Cargo', { jobs: { 2025: 40 } }));
    await order(world, 'refresh');
    const { jobs, duplicates } = await networkProgress(world.ctx, 2027);
    assert.deepEqual([jobs.before.value, partsOf(jobs), duplicates], [105, [30, 0, 40, 0], 1]);
    const followUp = await world.visitor().get('/candidatures/essai/suivi');
    followUp.shows(progressWords.noDates);
    followUp.lacks('98');

    const office = await life.as('office');
    (await office.post(audit, {})).row(auditWords.figures, '98').shows(auditWords.apart);
    assert.equal((await labelProgress(world.ctx, 'essai', 2027)).jobs.target, null);
    const form = (await office.get(`${audit}?chiffre=emplois`)).form(figureWords.save);
    (await office.send(form, { reason: 'Recopié de l’annuaire.' }))
      .row(auditWords.figures, '98')
      .shows(filled(auditWords.by, '+32'), figureWords.missed);
    const { progress, target } = (await labelProgress(world.ctx, 'essai', 2027)).jobs;
    assert.equal(progress, 0.6);

    const lead = await life.as('lead');
    const corrected = async (answers) => {
      const page = await lead.get(
        `/candidatures/essai/dossier/engagements/${target.commitmentId}/correction`,
      );
      (await lead.send(page.form(correctionWords.save), { reason: 'Erreur.', ...answers })).withStatus(200);
      return (await networkProgress(world.ctx, 2027)).territories.get('essai').jobs.target?.value;
    };
    assert.equal(await corrected({ target_value: '160' }), 160);
    assert.equal(await corrected({ owner: 'Région' }), 160);
    assert.equal(await corrected({ target_indicator: '', target_value: '' }), undefined);

    // Further listings of one SIREN: in the split, which includes the baselines, then in today's directories.
    const duplicatesWith = async (inArmor, inIroise) => {
      [armor.entries, iroise.entries] = [inArmor, [...inIroise, company('Bravo', { jobs: { 2026: 5 } })]];
      await order(world, 'refresh');
      return [
        (await networkProgress(world.ctx, 2027)).duplicates,
        (await readNetwork(world.ctx)).totals.companies.duplicates,
      ];
    };
    const delta = company('Delta', { siren: '552100554', jobs: { 2027: 7 } });
    assert.deepEqual(await duplicatesWith([shared, delta], [shared]), [1, 1]);
    assert.deepEqual(await duplicatesWith([shared, delta], [shared, delta]), [2, 2]);
    assert.deepEqual(await duplicatesWith([shared, delta], [delta]), [2, 1]);
    assert.deepEqual(await duplicatesWith([shared], [delta]), [1, 0]);
  },
);

story('a cohort and a call show their companies’ public jobs since they were chosen', async (world) => {
  let lead = await world.enter('mandate/territory-lead');
  await importList(lead, ['Nom;SIREN;Effectif 2026', `Orvanne;${sirenOf(1)};40`, `Pelvoux;${sirenOf(2)};`]);
  const call = await openPlaceCall(lead, '/places', { prize: 'cohort', places: '2' });
  const [first, second] = [
    await applyFor(world, call, 1, 'Orvanne'),
    await applyFor(world, call, 2, 'Pelvoux'),
  ];
  world.at('2026-12-02T09:00:00Z');
  lead = await world.enter('mandate/territory-lead');
  await decide(lead, call, { [first.id]: 'chosen', [second.id]: 'chosen' });
  await lead.send((await lead.get(call)).form(winnerWords.publish));
  const cohort = (await world.visitor().get(call)).link(callWords.cohort);
  const pages = () => Promise.all([call, cohort].map((path) => world.visitor().get(path)));
  for (const page of await pages()) page.shows(filled(changeWords.notMeasuredSince, 2026));

  world.at('2028-01-02T09:00:00Z');
  lead = await world.enter('mandate/territory-lead');
  await addFact(lead, 'orvanne', 'headcount', { date: '2027', value: '47' });
  await addFact(lead, 'pelvoux', 'headcount', { date: '2027', value: '913', confidential: 'yes' });
  for (const page of await pages()) {
    page.row(changeWords.byOrigin, changePartNames.same).cell(changeWords.change).is('+7');
    page.shows((lang) =>
      levelCoverage({ value: 47, ceiling: 47, known: 1, of: 2, inBrackets: 0, year: 2027 }, lang),
    );
    page.lacks('913');
  }
  await saveForm(lead, '/acteurs/orvanne/modifier', { visibility: 'team' });
  for (const page of await pages()) page.lacks(changeWords.byOrigin, '47');
});

story('a grant call finds its winner’s jobs on another site, by SIREN', async (world) => {
  allowLoopback(world, true);
  const { siret, decision } = (await readAwards(world.ctx)).find(
    (one) => one.call.slug === eventsCall && one.siret,
  );
  const year = Number(decision.day.slice(0, 4));
  const armor = new SimulatedTerritory('Armor', [
    company('Alpha', { siren: siret.slice(0, 9), jobs: { [year - 1]: 10, [year + 1]: 19 } }),
  ]);
  const site = await startSite(() => armor.files());
  await order(world, 'add', site.url);
  world.at('2028-01-02T09:00:00Z');
  const row = (await world.visitor().get(`/financements/appels/${eventsCall}`)).row(
    changeWords.byCompany,
    'Alpha',
  );
  row.cell(changeWords.change).is('+9');
  assert.equal(row.link('Alpha'), `${site.url}/acteurs/alpha`);
});
