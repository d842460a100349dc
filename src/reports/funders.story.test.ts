import assert from 'node:assert/strict';
import { editWords as personWords } from '#register/directory/persons/edit.messages.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { criteriaFields, publishCohort, writeRules } from '../../test/harness/champions-steps.ts';
import { publishEvent } from '../../test/harness/community-steps.ts';
import { importFacts } from '../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../test/harness/import-steps.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { canReadPdf, pdfText } from '../../test/harness/pdf-text.ts';
import {
  askToPublish,
  draftReport,
  publishReport,
  reportCard,
  reportHeadlines,
} from '../../test/harness/report-steps.ts';
import { storedRow, storedRows } from '../../test/harness/stored.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { filled } from '../../test/harness/wording.ts';
import { onPeople, type World } from '../../test/harness/world.ts';
import { measureNames, measureWords, singularNames } from './content/messages.ts';
import { editRefusals, publishWords, editWords as w } from './editing/messages.ts';

const [draft, published] = ['/territoire/rapports/2026', '/rapports-annuels/2026'];
const label = (key) => measureNames[key].fr[0];

async function start(world: World): Promise<Visitor> {
  world.at('2026-12-31T10:00:00Z');
  const lead = await world.enter('mandate/territory-lead');
  const list = 'Nom;Type;Commune\nAlpha;PME;Grenoble\nBeta;PME;Grenoble\nZqhidden;PME;Voiron\nDelta;PME;\n';
  await confirmImport(lead, await judgeList(lead, list));
  await importFacts(lead, 'Nom;Effectif 2025\nAlpha;40\nBeta;20\nZqhidden;30\nDelta;1\n');
  for (const organisation of ['Alpha', 'Beta'])
    await saveForm(lead, '/territoire/adherents/nouvelle', { year: '2026', organisation });
  return lead;
}

async function sendLogo(lead: Visitor, slug: string, colour: string): Promise<void> {
  const body = new FormData();
  const drawing = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 4 4"><circle cx="2" cy="2" r="2" fill="${colour}"/></svg>`;
  body.set('files', new File([drawing], 'logo.svg'));
  assert.equal((await lead.raw(`/acteurs/${slug}/logo`, { method: 'POST', body })).status, 303);
}

async function addMission(lead: Visitor, name: string, day: string): Promise<string> {
  const plan = { nameFr: name, place: 'Lisbonne, Portugal', startsOn: day, endsOn: day };
  const form = (await lead.get('/international/nouvelle-mission')).form('Annoncer une mission');
  return (await lead.post(form.action, { ...form.fields, ...plan })).path;
}

onPeople('the team orders its headline figures, and is asked before anything is public', async (world) => {
  const [lead, reader] = [await start(world), world.visitor()];
  const usual = await draftReport(lead, 2026);
  assert.deepEqual(reportHeadlines(usual), [label('companies'), measureWords.jobs.fr, label('members')]);
  usual.lacks(label('unpaidMembers'), 'sans paiement');

  const edit = async (answers) => lead.send((await lead.get(`${draft}/modifier`)).form(w.save), answers);
  const repeated = await edit({ 'headline-2': 'companies' });
  assert.deepEqual(repeated.refusals(editRefusals), { 'headline-2': 'HEADLINE_REPEATED' });
  const places = { 'headline-1': 'members', 'headline-2': '', 'headline-4': 'companies' };
  const chosen = await edit({ ...places, internal: 'yes' });
  assert.deepEqual(reportHeadlines(chosen), [label('members'), label('companies')]);
  chosen.notice('info').shows(filled(w.missingHeadlines, 'Fonds levés, Événements, Champions'));
  assert.match(reportCard(chosen, label('unpaidMembers')), / 2 /);

  const question = await askToPublish(lead, chosen);
  question.shows(filled(publishWords.question, 2026), publishWords.internal);
  assert.deepEqual(await storedRows(world, 'reports.edition'), []);
  assert.equal((await reader.get(published)).status, 404);
  (await askToPublish(lead, await edit({ internal: 'no' }))).lacks(publishWords.internal);

  const asked = await lead.post(draft, { seen: (await lead.get(draft)).form(w.publish).fields.seen });
  assert.deepEqual(await storedRows(world, 'reports.edition'), []);
  await lead.send(asked.form(publishWords.confirm));
  const report = await reader.get(published);
  assert.deepEqual(reportHeadlines(report), [label('members'), label('companies')]);
  report.lacks(label('unpaidMembers'));
  assert.deepEqual(reportHeadlines(await reader.get('/rapports-annuels')), reportHeadlines(report));
});

onPeople(
  'a report shows its champions, map, events and missions, and keeps them as published',
  async (world) => {
    const [lead, reader] = [await start(world), world.visitor()];
    await publishCohort(lead, await writeRules(lead, 'Promotion', criteriaFields('headcount >= 10')));
    await sendLogo(lead, 'alpha', 'teal');
    await sendLogo(lead, 'zqhidden', 'navy');
    await publishEvent(lead, { title: 'Forum #panic() 🚀', day: '10/12/2026' });
    await addMission(lead, 'Zqlater', '2027-01-05');
    const mission = await addMission(lead, 'Web Summit', '2026-11-09');
    for (const actor of ['Beta', 'Zqhidden']) await lead.post(`${mission}/ajout`, { actor });
    await lead.post(`${mission}/resultats`, { asOf: '2026-12-01', source: 'Bilan', contacts: '42' });
    await saveForm(lead, '/acteurs/zqhidden/modifier', { visibility: 'team' });
    const foreword = { introductionFr: 'Une belle année.', signedBy: 'Anna Fictive, présidente' };
    await publishReport(lead, await draftReport(lead, 2026, foreword));

    const report = await reader.get(published);
    report.shows(foreword.signedBy, singularNames.missions);
    assert.match(reportCard(report, label('cohortNames')), /1 entreprise non nommée Alpha Grenoble Beta /);
    assert.match(reportCard(report, label('map')), /2 sur 3 .*Grenoble 2 /);
    assert.match(reportCard(report, label('eventList')), /Forum .* 10 déc\. Le Totem/);
    assert.match(
      reportCard(report, label('missionList')),
      /Web Summit 9 nov\. Lisbonne, Portugal Avec Beta /,
    );
    assert.match(reportCard(report, 'Contacts d’affaires'), / 42 .*Bilan \(1er décembre 2026\)/);
    assert.doesNotMatch(JSON.stringify(await storedRow(world, 'reports.edition')), /zqhidden|zqlater/i);
    for (const mark of report.root.querySelectorAll('.report-mark'))
      assert.ok(report.root.querySelector(mark.getAttribute('href')));

    const [logo, initials] = report.root.querySelectorAll('[data-kind=champions] .logo');
    assert.equal(initials.getAttribute('data-letters'), 'B');
    const address = logo.getAttribute('src');
    await sendLogo(lead, 'alpha', 'maroon');
    assert.equal((await reader.raw(address)).status, 200);
    for (const { sha256 } of await storedRows(world, 'register.logo'))
      if (!address.endsWith(sha256))
        assert.equal((await reader.raw(`${published}/logos/${sha256}`)).status, 404);

    assert.equal((await reader.raw(`${published}/rapport.docx`)).status, 200);
    const pdf = Buffer.from(await (await reader.raw(`/en${published}/rapport.pdf`)).arrayBuffer());
    for (const sign of ['<pdfuaid:part>1', '/StructTreeRoot', '/Subtype /Image'])
      assert.ok(pdf.includes(sign), sign);
    if (canReadPdf()) {
      const texts = report.root
        .querySelectorAll('[data-kind=champions] strong, .report-signature')
        .map((one) => one.text);
      for (const text of [...texts, 'Web Summit', '#panic()', measureNames.map.en[0]])
        assert.ok(pdfText(pdf).includes(text), text);
    }
    await lead.post(`${draft}/retrait`, { reason: 'Erreur' });
    assert.equal((await reader.raw(address)).status, 404);
  },
);

onPeople(
  'an edition of an earlier release keeps its content, which the next report does not repeat',
  async (world) => {
    const [lead, reader] = [await start(world), world.visitor()];
    const same = (text) => ({ fr: text, en: text });
    const [definition, perimeter, source, coverage] = [
      'zqdefinition',
      'zqscope',
      'zqsource',
      'zqcoverage',
    ].map(same);
    const entry = (key, number, more = {}) => ({
      key,
      number,
      section: 'members',
      label: same(label(key)),
      display: { kind: 'figure', text: same('50') },
      note: { definition, perimeter, source, coverage, day: '2026-01-10' },
      previous: null,
      ...more,
    });
    const entries = [
      entry('companies', 1),
      entry('members', 2, { basis: same('35 sans paiement') }),
      entry('events', 3),
    ];
    const sections = [{ key: 'members', title: same('Adhérents'), text: same(''), entries }];
    const content = JSON.stringify({ year: 2025, territory: 'Grenoble', day: '2026-01-10', sections });
    await draftReport(lead, 2026);
    await sqlOn(
      world,
      `insert into reports.edition select gen_random_uuid(), territory_id, 1, 2025, 1, '{}', $1::text::jsonb, '', '', '', '2026-01-10'
      from reports.draft`,
      [content],
    );
    const old = await reader.get('/rapports-annuels/2025');
    assert.deepEqual(reportHeadlines(old), ['companies', 'members', 'events'].map(label));
    assert.match(
      reportCard(old, label('members')),
      /50 35 sans paiement .*zqdefinition.*zqscope.*zqsource.*zqcoverage/,
    );
    assert.equal((await reader.raw('/rapports-annuels/2025/rapport.docx')).status, 200);
    const next = await lead.get(draft);
    assert.match(reportCard(next, label('members')), /2025 : 50 /);
    next.lacks('sans paiement');
  },
);

onPeople('the number of subscribers can be a headline', async (world) => {
  const lead = await start(world);
  const subscriber = { email: 'a@courrier.invalid', consentText: 'Forum' };
  await saveForm(lead, '/territoire/personnes/nouvelle', subscriber, personWords.add.fr);
  const report = await draftReport(lead, 2026, { 'headline-1': 'subscribers' });
  assert.equal(reportHeadlines(report)[0], singularNames.subscribers.fr);
});
