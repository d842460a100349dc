import assert from 'node:assert/strict';
import { commitmentRefusals } from '#label/candidature/commitments/messages.ts';
import { engagementWords } from '#label/held/follow-up/messages.ts';
import { labelTaskWords } from '#label/overview/label-tasks.page.ts';
import { ownNetworkPath } from '#network/public.ts';
import { territoryWords as networkWords } from '#network/territory/messages.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { sectionTitles } from '#reports/core/messages.ts';
import { addFact } from '../../../test/harness/fact-steps.ts';
import { fills } from '../../../test/harness/funding-steps.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { postWithFile } from '../../../test/harness/life-steps.ts';
import { order } from '../../../test/harness/network-site.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { pdfText } from '../../../test/harness/pdf-text.ts';
import { draftReport, publishReport } from '../../../test/harness/report-steps.ts';
import {
  addPledges,
  giveLabel,
  openFunds,
  payGrant,
  recoverGrant,
  sirenOfCompany,
} from '../../../test/harness/results-steps.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import { night, serve, withOtherSite } from '../../../test/harness/two-sites.ts';
import { onEmpty, story, type World } from '../../../test/harness/world.ts';
import type { FileFigure, ProgrammeFile } from '../core/file.rules.ts';
import { ownResultsPath } from '../core/period.rules.ts';
import { territoryWords as w } from './messages.ts';

const alpha = 99_000_101;

async function valuesAt(world: World, path: string, year: number): Promise<Record<string, number | null>> {
  const answer = await world.visitor().raw(`${path}?annee=${year}&format=json`);
  const { figures } = (await answer.json()) as { figures: FileFigure[] };
  return Object.fromEntries(figures.map((one) => [one.key, one.value]));
}

story('both sites give the same results, and a published report keeps them', (world) =>
  withOtherSite(world, async (home) => {
    const programme = await ownProgramme(home);
    let lead = await programme.person('Anne', ['territory_lead', 'armor']);
    const list = `Nom;Type;SIREN;Effectif 2026\nAlpha;PME;${sirenOfCompany(alpha)};100\nBravo;PME;${sirenOfCompany(alpha + 1)};20`;
    await confirmImport(lead, await judgeList(lead, list));
    (await home.visitor().get(ownResultsPath)).shows(w.noLabel);
    const onBothSites = async (year: number): ReturnType<typeof valuesAt> => {
      await night(world, home);
      const own = await valuesAt(home, ownResultsPath, year);
      assert.deepEqual(own, await valuesAt(world, '/programme/territoires/essai', year));
      return own;
    };
    await giveLabel(world, 'essai');
    const [site, office] = [await serve(home), await serve(world)];
    await issueCredentials(world.ctx, world.parts.publicUrl);
    await order(world, 'add', site.url, { label: 'essai' });
    await lead.send((await lead.get(ownNetworkPath)).form(networkWords.follow), { url: office.url });
    assert.partialDeepStrictEqual(await onBothSites(2026), { jobsBaseline: 120, jobsSame: null, paid: null });

    for (const one of [world, home]) one.at('2027-12-01T09:00:00Z');
    lead = await programme.person('Yann', ['territory_lead', 'armor']);
    await addFact(lead, 'alpha', 'headcount', { date: '2027', value: '113' });
    await addFact(lead, 'bravo', 'headcount', { date: '2027', value: '999', confidential: 'yes' });
    await openFunds(world);
    const award = await payGrant(world, { company: alpha, axis: 'acceleration', tranches: [80_000, 20_000] });
    const expected = { jobsSame: 13, jobsPresent: 133, committed: 100_000_00, paid: 80_000_00, recovered: 0 };
    assert.partialDeepStrictEqual(await onBothSites(2027), expected);
    const visitor = home.visitor();
    (await visitor.follow(await visitor.get('/'), networkWords.results)).row(
      w.byAward,
      `Entreprise ${alpha}`,
    );
    lead = await programme.person('Maud', ['territory_lead', 'armor']);
    await publishReport(lead, await draftReport(lead, 2027));
    const pdf = await visitor.download('/rapports-annuels/2027/rapport.pdf');

    for (const one of [world, home]) one.at('2028-02-01T09:00:00Z');
    await recoverGrant(world, award, 30_000);
    assert.partialDeepStrictEqual(await onBothSites(2028), { recovered: 30_000_00, net: 50_000_00 });
    assert.partialDeepStrictEqual(await onBothSites(2027), expected);
    for (const one of [world, home]) one.at('2037-01-02T09:00:00Z');
    assert.partialDeepStrictEqual(await onBothSites(2027), expected, 'after the label has ended');
    (await visitor.get(ownResultsPath)).lacks(w.notYet);
    for (const server of [site, office]) server.close();
    (await visitor.get('/rapports-annuels/2027')).shows(sectionTitles.results, '+13', '80 k€');
    assert.deepEqual(await visitor.download('/rapports-annuels/2027/rapport.pdf'), pdf);
    for (const file of [pdf, await visitor.download(`${ownResultsPath}?format=pdf`)])
      assert.match(pdfText(file), /\+13.*80\sk€/);
  }),
);

story('a hosted territory’s pledges stand beside their delivery, once in its report', async (world) => {
  await giveLabel(world, 'essai');
  await addPledges(world, 'essai', [
    { wording: 'Ouvrir <b>un totem</b>', kind: 'in_kind', due: '2026-06', keptOn: '2026-09' },
    { wording: 'Financer l’animation', kind: 'cash', due: '2028' },
  ]);
  const visitor = world.visitor();
  const page = await visitor.follow(await visitor.get('/territoires/essai'), networkWords.results);
  page.row(w.means, 'Ouvrir <b>un totem</b>').cell(w.delivered).shows('Constaté sur place.');
  page.row(w.means, 'Financer l’animation').shows(w.unquantified, w.noOutcome);
  assert.equal((await visitor.raw(`${page.path}?format=xml`)).status, 400);
  const preview = await draftReport(await world.enter('mandate/essai-lead'), 2026);
  preview.shows(w.pledges);
  assert.equal(preview.text.match(/Financer l’animation/g)?.length, 1);
});

story('the example’s past label has one set of results, and a rehearsal has none', async (world) => {
  const own = await valuesAt(world, ownResultsPath, 2026);
  assert.deepEqual(own, await valuesAt(world, '/programme/territoires/digital-grenoble-2014', 2026));
  assert.partialDeepStrictEqual(own, { commitmentsKept: 1, paid: null, jobsPresent: null, champions: null });
  assert.equal((await world.visitor().raw('/programme/territoires/digital-grenoble-repetition')).status, 404);
});

onEmpty('an earlier label takes a target and its follow-up until it ends', async (world) => {
  const programme = await ownProgramme(world);
  const office = await programme.person('Bruno', ['programme_office', 'office']);
  const lead = await programme.person('Anne', ['territory_lead', 'armor']);
  await confirmImport(
    lead,
    await judgeList(lead, 'Nom;Commune;Effectif 2024;Effectif 2026\nAlpha;Brest;10;30\nBravo;Brest;20;'),
  );
  const territory = String((await storedRow(world, 'people.organisation', { slug: 'armor' }))['id']);
  const source = crypto.randomUUID();
  await sqlOn(
    world,
    `insert into evidence.source (id, key, publisher, title_fr, title_en, owner_id)
     values ($1, 'vote', 'Ville', 'Vote', 'Vote', $2)`,
    [source, territory],
  );
  await fills(office, '/labels/anterieurs', {
    titleFr: 'Armor',
    territory,
    date: '2025-03-01',
    until: '2029-03-01',
    basisFr: 'Accordé.',
    'source-1-name': 'Communiqué fictif',
    'source-1-mark': 'S',
  });
  const path = '/candidatures/armor/dossier/engagements';
  (await lead.get('/mon-espace')).shows(labelTaskWords.addCommitments);
  const pledge = { wording: 'Doubler les emplois', owner: 'Métropole', kind: 'result' };
  await fills(lead, path, { ...pledge, target_indicator: 'directory:territory_jobs', target_value: '600' });
  const { id } = await storedRow(world, 'evidence.commitment');
  await fills(lead, `${path}/${id}/correction`, { target_value: '60' });

  (await office.get('/labels/anterieurs/armor/correction')).lacks(pledge.wording);
  assert.equal((await office.get(`/labels/anterieurs/armor/engagements/${id}`)).status, 404);
  await fills(office, '/labels/anterieurs/armor/engagement', {
    wordingFr: 'Ouvrir un lieu',
    owner: 'Ville',
    kind: 'in_kind',
    mark: 'S',
    source,
  });
  const document = await world.visitor().get('/candidatures/armor/engagements');
  document.shows('Ouvrir un lieu');
  document.lacks(pledge.wording);

  await lead.send((await lead.get(document.path)).form(engagementWords.publish), {});
  const followed = await postWithFile(lead, `/candidatures/armor/suivi/${id}`, {
    once: crypto.randomUUID(),
    what: 'not_kept',
    said: 'Reporté.',
    happened: '2026-01',
  });
  assert.equal(followed.status, 200, followed.text);
  assert.partialDeepStrictEqual(await valuesAt(world, ownResultsPath, 2026), {
    jobsTarget: 60,
    commitmentsMissed: 1,
  });
  await night(world);
  const { total } = (await (await world.visitor().raw('/programme.json')).json()) as ProgrammeFile;
  assert.partialDeepStrictEqual(total, [
    { key: 'jobsSame', value: 20, known: 1 },
    { key: 'companiesPresent', value: 2 },
  ]);

  world.at('2029-03-02T09:00:00Z');
  const later = await programme.person('Yann', ['territory_lead', 'armor']);
  const refused = await later.post(path, { ...pledge, once: crypto.randomUUID() });
  assert.deepEqual(refused.refusals(commitmentRefusals), { _form: 'FILE_CLOSED' });
});
