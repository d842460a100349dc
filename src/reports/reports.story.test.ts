import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { sha256 } from '#kit/base/ids.ts';
import { taxonomyWords } from '#register/observatory/settings/taxonomy.messages.ts';
import { domains, territoryWords } from '#register/public.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { criteriaFields, publishCohort, writeRules } from '../../test/harness/champions-steps.ts';
import { publishEvent } from '../../test/harness/community-steps.ts';
import { importFacts } from '../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../test/harness/import-steps.ts';
import { saysReplacement, withLostFile } from '../../test/harness/issued-files.ts';
import { canReadPdf, pdfText } from '../../test/harness/pdf-text.ts';
import {
  askToPublish,
  draftReport,
  publishReport,
  reportCard,
  reportHeadlines,
} from '../../test/harness/report-steps.ts';
import { storedRow } from '../../test/harness/stored.ts';
import {
  addSurveyQuestions,
  answerSurvey,
  createSurvey,
  downloadLinks,
} from '../../test/harness/survey-steps.ts';
import { territoryLead } from '../../test/harness/territories.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { filled } from '../../test/harness/wording.ts';
import { onPeople, type World } from '../../test/harness/world.ts';
import { measureNames, measureWords } from './content/messages.ts';
import { sectionTitles } from './core/messages.ts';
import type { Content } from './core/rules.ts';
import { editRefusals, publishWords, editWords as w } from './editing/messages.ts';
import { readingWords } from './reading/messages.ts';
import { noteGroups } from './reading/wording.component.ts';

const team = '/territoire/rapports';
const inAll = measureWords.inAll.fr(measureWords.jobs.fr);
const secretly = { confidential: 'yes', title: 'zqsecret' };

async function start(world: World): Promise<Visitor> {
  world.at('2027-01-15T10:00:00Z');
  const lead = await world.enter('mandate/territory-lead');
  const rows = ['Alpha', 'Beta', 'Gamma', 'Delta', 'Kappa', 'Sigma'].map((name) => `${name},PME\n`);
  await confirmImport(lead, await judgeList(lead, `Nom,Type\n${rows.join('')}`));
  await importFacts(lead, 'Nom;Effectif 2024;Effectif 2025;Effectif 2026\nAlpha;8;10;12\nBeta;;20;30\n');
  return lead;
}

async function checksum(visitor: Visitor, path: string): Promise<string> {
  const answer = await visitor.raw(path);
  assert.equal(answer.status, 200, path);
  return sha256(new Uint8Array(await answer.arrayBuffer()));
}

onPeople('a report is published, frozen, compared with, corrected and withdrawn', async (world) => {
  const [lead, reader] = [await start(world), world.visitor()];
  const hasLink = async () => (await reader.get('/acteurs')).body.includes('href="/rapports-annuels"');
  const stale = await draftReport(lead, 2025, { introductionFr: 'Une **bonne** année <b>' });
  assert.match(stale.body, /<strong>bonne<\/strong> année &lt;b/);
  assert.match(reportCard(stale, 'Emplois'), /30 pour 2 entreprises, chiffres de 2025 .*2 sur 6/);
  stale.lacks(filled(readingWords.computed, 2024));
  stale.lacks(readingWords.unknown, '%)');
  assert.doesNotMatch(reportCard(stale, 'Emplois'), /2024 : /);
  assert.equal(stale.root.querySelector('#jobs h2')?.text, measureWords.jobs.fr);
  stale.notice('info').shows(sectionTitles.cohort, w.whyLeftOut.fr.cohort);
  stale.notice('info').shows('Chiffre d’affaires', measureNames.sectors.fr[0], w.noData);
  assert.equal(stale.root.querySelector('#funding, #members, #survey'), null);
  assert.ok(stale.text.includes(w.whyLeftOut.fr.events) && !stale.text.includes(w.whyLeftOut.fr.jobs));
  assert.equal((await draftReport(lead, 2025)).status, 422);
  assert.equal((await reader.get('/rapports-annuels/2025')).status, 404);
  assert.equal(await hasLink(), false);
  await importFacts(lead, 'Nom;Effectif 2025\nGamma;5\n');
  const refused = await lead.submit(await askToPublish(lead, stale), publishWords.confirm.fr);
  assert.ok(refused.text.includes(editRefusals.REPORT_CHANGED.fr));
  (await lead.send(refused.form(publishWords.confirm))).shows(w.done.fr.publication);
  assert.equal(await hasLink(), true);
  const pdf = await checksum(reader, '/rapports-annuels/2025/rapport.pdf');
  const docx = await checksum(reader, '/rapports-annuels/2025/rapport.docx');
  assert.partialDeepStrictEqual(await storedRow(world, 'reports.edition', {}), { docx_fr_sha256: docx });

  await importFacts(lead, 'Nom;Effectif 2025\nDelta;100\n');
  assert.match(reportCard(await reader.get('/rapports-annuels/2025'), 'Emplois'), /^Emplois 35 /);
  const next = await draftReport(lead, 2026, { 'show-companies': '' });
  assert.match(
    reportCard(next, 'Emplois'),
    /147 pour 4 entreprises, chiffres de 2025 à 2026 2025 : 35 \(pour 3 .*2 en 2026, 2 en 2025.*rapport 2025/,
  );
  assert.match(
    reportCard(next, 'Emplois'),
    /constant \(2 sur 4 organisations\).* de 30 en 2025 à 42 \(\+40 %\) en 2026/,
  );
  assert.ok(!next.text.includes(w.whyLeftOut.fr.companies));
  const home = async () =>
    (await reader.get('/')).root.querySelector('.territory-figures a[href*=annee]')?.text;
  assert.match((await home()) ?? '', /^147 Emplois chiffres de 2025 à 2026, 4 entreprises/);
  await importFacts(lead, 'Nom;Effectif 2026\nDelta;90\n');
  assert.match((await home()) ?? '', /^137 Emplois chiffres de 2025 à 2026, 4 entreprises/);
  assert.match(reportCard(await lead.get(`${team}/2026`), 'Emplois'), /^Emplois 137 /);
  assert.match(reportCard(await reader.get('/rapports-annuels/2025'), 'Emplois'), /^Emplois 35 /);
  assert.equal(next.root.querySelector('#companies'), null);
  await lead.submit(await lead.get(`${team}/2026/suppression`), w.deleteDraft.fr);
  assert.equal((await lead.get(`${team}/2026`)).status, 404);

  const correction = await lead.submit(await lead.get(`${team}/2025/modifier`), w.save.fr);
  assert.equal(
    (await lead.submit(await askToPublish(lead, correction), publishWords.confirm.fr)).status,
    422,
  );
  await publishReport(lead, correction, 'Ajout de Delta');
  const [second, first] = [
    await reader.get('/rapports-annuels/2025'),
    await reader.get('/rapports-annuels/2025?edition=1'),
  ];
  assert.match(second.text, /Ajout de Delta.*bonne/s);
  assert.match(reportCard(second, 'Emplois'), /^Emplois 135 /);
  first.shows(readingWords.replaced);
  assert.match(reportCard(first, 'Emplois'), /^Emplois 35 /);
  assert.equal(await checksum(reader, '/rapports-annuels/2025/rapport.pdf?edition=1'), pdf);
  assert.equal(await checksum(reader, '/rapports-annuels/2025/rapport.docx?edition=1'), docx);
  const copy = await withLostFile(world, pdf, () =>
    reader.download('/rapports-annuels/2025/rapport.pdf?edition=1'),
  );
  await storedRow(world, 'people.issued_document', { kind: 'reports.edition', sha256: sha256(copy) });
  if (canReadPdf()) assert.ok(saysReplacement(pdfText(copy)));

  const neighbour = await territoryLead(world, 'Armor', 'lead@armor.invalid');
  assert.equal((await neighbour.get(`${team}/2025/retrait`)).status, 404);
  assert.equal((await reader.get('/territoires/armor/rapports-annuels/2025')).status, 404);
  const empty = await draftReport(neighbour, 2025);
  const blocked = empty.form(w.publish);
  assert.equal((await neighbour.post(blocked.action, { ...blocked.fields, step: 'publish' })).status, 422);

  await lead.submit(await lead.get(`${team}/2025/retrait`), w.withdrawTitle.fr, {
    [w.withdrawalReason.fr]: 'Chiffres à revoir',
  });
  const gone = await reader.get('/rapports-annuels/2025?edition=1');
  assert.match(gone.text, /retiré le 15 janvier 2027.*Chiffres à revoir/s);
  assert.doesNotMatch(gone.text, /Emplois/);
  assert.equal((await reader.get('/rapports-annuels/2025/rapport.pdf?edition=1')).status, 404);
  assert.equal(await hasLink(), false);
});

onPeople('confidential facts are added from three companies on, and with one sum a year', async (world) => {
  const lead = await start(world);
  await importFacts(lead, 'Nom;Effectif 2025\nGamma;71113\nDelta;72227\n', secretly);
  const two = await draftReport(lead, 2025);
  assert.match(reportCard(two, 'Emplois'), /^Emplois 30 .*secret statistique/);
  assert.ok(!two.text.includes(inAll));
  await importFacts(lead, 'Nom;Effectif 2025\nKappa;73331\n', secretly);
  await importFacts(lead, 'Nom;Effectif 2024\nKappa;7\n');
  const later = await draftReport(lead, 2026);
  assert.ok(!later.text.includes(inAll), 'confidential values are not carried into the next year');
  await publishReport(lead, later);
  assert.match(reportCard(await lead.get(`${team}/2025`), inAll), /216 701 pour 5 entreprises/);
  await publishReport(lead, await lead.get(`${team}/2025`));
  const { rows } = await sql`select content from reports.edition`.execute(world.ctx.db);
  assert.doesNotMatch(JSON.stringify(rows), /\b(71.?113|72.?227|73.?331)\b|zqsecret/);

  await lead.submit(await lead.get(`${team}/2025/retrait`), w.withdrawTitle.fr, {
    [w.withdrawalReason.fr]: 'Oubli',
  });
  await importFacts(lead, 'Nom;Effectif 2025\nSigma;74449\n', secretly);
  const four = await lead.submit(await lead.get(`${team}/2025/modifier`), w.save.fr);
  assert.ok(!four.text.includes(inAll));
  assert.match(reportCard(four, 'Emplois'), /^Emplois 37 .*ont changé/);
});

onPeople('a report counts members, events, survey answers and the cohort', async (world) => {
  const lead = await start(world);
  const survey = await createSurvey(lead, {
    year: '2025',
    closesOn: '2027-02-28',
  });
  await addSurveyQuestions(lead, survey, {
    'Exportez-vous': 'boolean',
    Embauches: 'number',
    Remarques: 'text',
  });
  const links = [
    ...(await downloadLinks(lead, '/territoire/acteurs/selection/enquete?selection=tout')).values(),
  ];
  for (const [rank, link] of links.slice(0, 5).entries())
    await answerSurvey(world.visitor(), link, {
      reply13: rank === 0 ? 'no' : 'yes',
      reply14: String(rank + 1),
      reply15: 'zqtext',
      confidential: rank < 2 ? [] : ['question_13', 'question_14'],
    });
  const decision = await lead.get(`${survey}/reponses/decision?selection=tout`);
  await lead.submit(decision, decision.root.querySelector('main form[method=post] button')?.text ?? '');
  await publishEvent(lead, { day: '10/12/2025' });
  await saveForm(lead, '/territoire/adherents/nouvelle', { year: '2025', organisation: 'Club fictif' });
  await importFacts(lead, 'Nom;CA 2025\nAlpha;10 M€\nBeta;1 M€\n');
  await publishCohort(lead, await writeRules(lead, 'Promotion 2025', criteriaFields('turnover >= 5 M€')));

  const goal = { titleFr: 'Grandes', target: '2', fact: 'headcount', op: '>', value: '9', source: 'Plan' };
  await saveForm(lead, '/champions/objectifs/nouveau', { ...goal, startYear: '2024', endYear: '2030' });
  await confirmImport(lead, await judgeList(lead, 'Nom,Type,Date de création\nOmega,PME,2010\n'));

  const report = await draftReport(lead, 2025);
  assert.match(report.text, /Grandes \(objectif : 2 en 2030\)/);
  assert.equal(report.root.querySelector('#goals .report-number')?.text, '1');
  assert.match(reportCard(report, 'Entreprises'), /création est connue : 1 sur 7/);
  assert.throws(() => reportCard(report, 'Entreprises créées'));
  report.notice('info').shows('Entreprises créées');
  assert.match(
    reportCard(report, 'Exportez-vous'),
    /2 réponses.*Oui 1 \(50 %\).*Non 1 \(50 %\).*secret statistique/,
  );
  assert.match(reportCard(report, 'Embauches (total)'), /15 5 réponses, 3 en moyenne/);
  assert.match(reportCard(report, 'Taux de réponse'), /83 %/);
  assert.match(reportCard(report, sectionTitles.members.fr), /^Adhérents 1 /);
  for (const label of [sectionTitles.events.fr, 'Champions'])
    assert.ok(reportCard(report, label).startsWith(`${label} 1 `), label);
  assert.doesNotMatch(report.root.querySelector('#events')?.text ?? '', /Présences|Inscriptions/);
  for (const format of ['pdf', 'docx']) await checksum(lead, `${team}/2025/rapport.${format}`);
  const champions = measureNames.cohortNames.fr[0];
  assert.match(reportCard(report, champions), /Alpha/);
  assert.doesNotMatch(report.text, /zqtext|Remarques/);
  await lead.post('/acteurs/alpha/archiver', { reason: '' });
  assert.equal((await lead.get('/acteurs/alpha')).status, 410);
  assert.match(
    reportCard(await lead.get(`${team}/2025`), champions),
    /Alpha/,
    'an archived champion stays in its cohort',
  );
  await lead.post('/acteurs/alpha/restaurer', {});
  const { action, fields } = (await lead.get(`${team}/2025/modifier`)).form(w.save.fr);
  assert.doesNotMatch(
    (await lead.post(action, { ...fields, 'show-2025-question_14': '' })).text,
    /Embauches/,
  );

  assert.equal(report.root.querySelector('#jobs h2')?.text, sectionTitles.jobs.fr);
  assert.equal(report.root.querySelector('#goals h2')?.text, 'Objectifs');
  const yearOfPublication = await draftReport(lead, 2027);
  assert.throws(
    () => reportCard(yearOfPublication, 'Champions'),
    'a cohort entered late stays in its own year',
  );

  await importFacts(lead, 'Nom;CA 2026\nAlpha;2 M€\nBeta;8 M€\n');
  await publishCohort(
    lead,
    await writeRules(lead, 'Promotion 2026', criteriaFields('turnover >= 5 M€'), 2026),
  );
  const next = await lead.get(`${team}/2027`);
  assert.match(reportCard(next, champions), new RegExp(`Beta ${readingWords.isNew.fr}`));
  next.lacks('Alpha');
  const settings = (await lead.get(`${team}/2027/modifier`)).form(w.save);
  assert.match(
    reportCard(await lead.send(settings, { internal: 'yes' }), measureNames.left.fr[0]),
    / 1 Alpha /,
  );
});

onPeople('a report has the territory’s own sectors, kinds and colour, and nothing unknown', async (world) => {
  world.at('2027-01-15T10:00:00Z');
  const lead = await world.enter('mandate/territory-lead');
  const identity = (await lead.get('/territoire/identite')).form(settingsWords.save);
  assert.equal((await lead.send(identity, { name: 'Tech Littoral', colour: '#7a1f5c' })).status, 200);
  await saveForm(lead, '/territoire/taxonomie/types/nouveau', { nameFr: 'Deeptech', kind: 'startup' });
  const sector = (await lead.get('/territoire/taxonomie')).form(taxonomyWords.save);
  await lead.post(sector.action, {
    ...sector.fields,
    domain: 'finance',
    nameFr: 'FinTech',
    nameEn: 'FinTech',
  });
  const list =
    'Nom;Type;Secteur\nAlpha;Deeptech;FinTech\nBeta;PME;FinTech\nGamma;PME;Santé\nDelta;Start-up;\n';
  await confirmImport(lead, await judgeList(lead, list));
  await importFacts(lead, 'Nom;Effectif 2026\nAlpha;12\n', {
    title: 'ent.csv',
    publisher: 'Tech Littoral',
    url: '',
  });
  const preview = await draftReport(lead, 2026);
  assert.match(reportCard(preview, measureNames.sectors.fr[0]), /3 sur 4 FinTech 2 Santé 1 /);
  assert.match(reportCard(preview, measureNames.kinds.fr[0]), /PME 2 .*Start-up 2 .*dont Deeptech 1 /);
  preview.lacks(readingWords.unknown, domains.finance, 'ent.csv');
  assert.match(reportCard(preview, 'Emplois'), /Liste de Tech Littoral/);
  const tables = preview.root.querySelectorAll('.notice a').filter((one) => one.text === w.remedies.fr.table);
  assert.equal(tables.length, 2, 'the founding dates and the towns');
  for (const link of tables) assert.equal((await lead.get(link.getAttribute('href'))).status, 200);
  await publishReport(lead, preview);
  const { rows } = await sql<{ content: Content }>`select content from reports.edition`.execute(world.ctx.db);
  assert.equal(rows[0]?.content.colour, '#7a1f5c');
  const [, jobs, charts] = noteGroups(rows[0].content, 'fr');
  assert.deepEqual(
    charts.notes.map((one) => one.number),
    [3, 4],
  );
  assert.ok(charts.shared.includes(territoryWords.noPerimeter.fr), 'a shared perimeter is printed once');
  assert.match(charts.notes[1].text, /3 sur 4/);
  assert.match(jobs.shared, /Périmètre.*Source.*Couverture/);
  const reader = world.visitor();
  for (const path of ['/rapports-annuels/2026', '/acteurs/tableau', '/territoire/presse']) {
    const shown = await reader.get(path);
    shown.shows('FinTech', 'Deeptech');
    for (const part of shown.root.querySelectorAll('main table, .report-panels .block-bars'))
      assert.ok(!part.text.includes(domains.finance.fr), path);
  }
});

onPeople(
  'a headline falls back on the total that is printed, and a withheld total says why',
  async (world) => {
    const lead = await start(world);
    await importFacts(lead, 'Nom;CA 2025\nGamma;700000\nDelta;800000\nKappa;900000\n', secretly);
    const chosen = { 'headline-1': 'turnover-all', 'headline-2': 'headcount-all', 'headline-3': 'companies' };
    const first = await draftReport(lead, 2025, chosen);
    const turnover = measureWords.turnover.fr;
    assert.deepEqual(reportHeadlines(first), [
      measureWords.inAll.fr(turnover),
      measureWords.jobs.fr,
      measureNames.companies.fr[0],
    ]);
    first.notice('info').lacks(turnover, measureWords.jobs);
    const met = new Set(first.root.querySelectorAll('.report-mark').map((one) => one.getAttribute('href')));
    const notes = first.root.querySelectorAll('.report-notes [id]').map((one) => `#${one.id}`);
    assert.deepEqual([...met], notes);
    assert.deepEqual(
      notes,
      notes.map((_, at) => `#note-${at + 1}`),
    );

    await publishReport(lead, first);
    await importFacts(lead, 'Nom;CA 2025\nSigma;600000\n', secretly);
    const second = await lead.submit(await lead.get(`${team}/2025/modifier`), w.save.fr);
    second.notice('info').shows(turnover, w.confidentialChanged);
    second.notice('info').lacks(w.onlyConfidential);
  },
);
