import assert from 'node:assert/strict';
import { publishEvent } from '../../test/harness/community-steps.ts';
import { addFact, importFacts } from '../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../test/harness/import-steps.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { canReadPdf, pdfPages, pdfText } from '../../test/harness/pdf-text.ts';
import { draftReport, publishReport, reportCard } from '../../test/harness/report-steps.ts';
import type { SeenPage, Visitor } from '../../test/harness/visitor.ts';
import { onPeople, type World } from '../../test/harness/world.ts';
import { measureWords } from './content/messages.ts';
import { sectionTitles } from './core/messages.ts';
import { editRefusals, editWords as w } from './editing/messages.ts';

async function start(world: World): Promise<Visitor> {
  world.at('2027-01-15T10:00:00Z');
  const lead = await world.enter('mandate/territory-lead');
  const list =
    'Nom;Type;Date de création\nAlpha;PME;12/03/2026\nBeta;PME;2026\nGamma;PME;01/09/2026\nDelta;PME;2010\n';
  await confirmImport(lead, await judgeList(lead, list));
  await importFacts(lead, 'Nom;Effectif 2026\nAlpha;12\n');
  await importFacts(lead, 'Nom;Effectif 2026\nBeta;701\nGamma;702\nDelta;703\n', { confidential: 'yes' });
  await addFact(lead, 'alpha', 'round', { date: '06/2026', value: '2000000' });
  await addFact(lead, 'beta', 'round', { date: '2026', value: '5000000' });
  await addFact(lead, 'gamma', 'round', { date: '01/07/2026', value: '9000000' });
  for (const day of ['30/06/2026', '01/07/2026']) await publishEvent(lead, { title: `Forum ${day}`, day });
  return lead;
}

async function draftPeriod(lead: Visitor, from: string, to: string): Promise<SeenPage> {
  return lead.send((await lead.get('/territoire/rapports/nouveau')).form(w.save), {
    year: 'autre',
    from,
    to,
  });
}

onPeople(
  'a half-year’s report keeps an earlier release’s targets as a text, and splits no yearly figure',
  async (world) => {
    const [lead, reader] = [await start(world), world.visitor()];
    const draft = await draftPeriod(lead, '01/01/2026', '30/06/2026');
    assert.match(reportCard(draft, 'Événements'), /^Événements 1 .*dans la période/);
    assert.match(reportCard(draft, 'Fonds levés'), /^Fonds levés 2 M€ pour 1 entreprise, hors 1 autre /);
    assert.match(reportCard(draft, 'Entreprises créées'), /^Entreprises créées 1 hors 1 autre /);
    assert.match(reportCard(draft, 'Emplois'), /^Emplois 12 .*année 2026 entière/);
    const inAll = measureWords.inAll.fr(measureWords.jobs.fr);
    draft.lacks(inAll, 'Forum 01/07', '9 M€');

    const targets = [
      { measure: 'events', target: 4 },
      { measure: 'round', target: 1_000_000 },
      { name: { fr: '*Ateliers*', en: 'Workshops' }, result: 2, target: 3.5 },
    ];
    await sqlOn(world, 'update reports.draft set settings = settings || $1::text::jsonb', [
      JSON.stringify({ targets }),
    ]);
    await publishReport(lead, await lead.get(draft.path));

    const report = await reader.follow(
      await reader.get('/rapports-annuels'),
      'Rapport du 1er janvier au 30 juin 2026',
    );
    const lines = (page: SeenPage): string[] =>
      page.root.querySelectorAll('#targets li').map((one) => one.text.replace(/\s/g, ' '));
    report.shows(sectionTitles.targets);
    assert.deepEqual(lines(report), [
      'Événements : cible de 4',
      'Fonds levés : cible de 1 000 000 €',
      '*Ateliers* : cible de 3,5, résultat de 2 (déclaré par l’équipe)',
    ]);
    const correct = async (answers: Record<string, string>): Promise<SeenPage> =>
      lead.send((await lead.get(`${draft.path}/modifier`)).form(w.save), answers);
    assert.deepEqual(lines(await correct({})), lines(report));
    assert.deepEqual(lines(await correct({ targetsFr: '', targetsEn: '' })), []);
    const pdf = await reader.download(`${report.path}/rapport.pdf`);
    if (canReadPdf()) assert.match(pdfText(pdf), /30 juin 2026.*La période en chiffres.*Sommaire.*Ateliers/s);
    if (canReadPdf()) {
      const pages = pdfPages(pdf);
      const [, listed] = /Sommaire.*?Entreprises[\s.\u2060]+(\d)\s/s.exec(pages[0] ?? '') ?? assert.fail();
      assert.match(pages[Number(listed) - 1] ?? '', /^Entreprises$/m);
      assert.match(pages[1] ?? '', /30 juin 2026\s+2\s*$/);
    }

    const year = await draftReport(lead, 2026);
    assert.match(reportCard(year, 'Fonds levés'), /^Fonds levés 16 M€/);
    year.shows(inAll);
    assert.equal((await reader.get('/rapports-annuels/2026')).status, 404);
  },
);

onPeople('a period has one report, and a calendar year is the annual one', async (world) => {
  const lead = await start(world);
  const paths = [
    (await draftPeriod(lead, '01/09/2025', '31/08/2026')).path,
    (await draftPeriod(lead, '01/07/2026', '31/12/2026')).path,
    (await draftPeriod(lead, '01/01/2026', '31/12/2026')).path,
  ];
  assert.deepEqual(
    paths,
    ['202601', '202602', '2026'].map((key) => `/territoire/rapports/${key}`),
  );
  const refusals = async (from: string, to: string) =>
    (await draftPeriod(lead, from, to)).refusals(editRefusals);
  assert.deepEqual(await refusals('01/07/2026', '31/12/2026'), { year: 'YEAR_TAKEN' });
  assert.deepEqual(await refusals('01/07/2026', '30/06/2026'), { to: 'PERIOD_REVERSED' });

  await publishReport(lead, await lead.get(paths[1]));
  const correction = await lead.send((await lead.get(`${paths[1]}/modifier`)).form(w.save), {});
  assert.equal(correction.path, paths[1]);
  assert.match(reportCard(correction, 'Fonds levés'), /^Fonds levés 9 M€/);
});

onPeople('a period’s report says that its year is not over, and dates the observatory', async (world) => {
  const lead = await start(world);
  await addFact(lead, 'delta', 'round', { date: '05/01/2027', value: '1000000' });
  const draft = await draftPeriod(lead, '01/07/2026', '10/01/2027');
  assert.match(reportCard(draft, 'Emplois'), /année 2027 en cours/);
  draft.lacks('année 2027 entière');
  assert.match(draft.text, /Qui a levé des fonds\s*\d+\s*au 10 janvier 2027/);
});
