import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { sql } from 'kysely';
import { factWords } from '#register/actors/company-facts/messages.ts';
import { confidentialColumns } from '#register/actors/fields/confidential-answers.queries.ts';
import { type Audience, readFacts } from '#register/actors/figures/data/figures.queries.ts';
import { totalOf } from '#register/actors/figures/data/summary.rules.ts';
import { summaryWords } from '#register/imports/changes/summary.messages.ts';
import { countRemarks } from '#register/imports/changes/summary.queries.ts';
import { factImportWords, outcomeWords } from '#register/imports/facts.messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { importFacts, sendFacts } from '../../../../test/harness/fact-steps.ts';
import {
  checkColumns,
  confirmImport,
  judgeList,
  sendOwnFile,
} from '../../../../test/harness/import-steps.ts';
import { mailedTo } from '../../../../test/harness/list-steps.ts';
import { draftReport, reportCard } from '../../../../test/harness/report-steps.ts';
import { lastEntry, storedRow } from '../../../../test/harness/stored.ts';
import {
  addSurveyQuestions,
  answerSurvey,
  createSurvey,
  downloadLinks,
} from '../../../../test/harness/survey-steps.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { answerWords, invitationWords } from './messages.ts';

async function start(world: World): Promise<{ lead: Visitor; survey: string; link: string }> {
  world.at('2027-01-15T10:00:00Z');
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\n'));
  await saveForm(lead, '/acteurs/algolab/contacts/nouveau', { email: 'a@exemple.invalid' });
  await lead.post('/territoire/colonnes/nouvelle', { nameFr: 'Projet', type: 'text', public: 'yes' });
  const survey = await createSurvey(lead, { year: '2026', closesOn: '2027-02-28' });
  await addSurveyQuestions(lead, survey, { 'Votre projet': 'text' });
  await lead.post(`${survey}/questionnaire`, { act: 'columns', question_13: 'col_1', once: 'link-project' });
  const [link = ''] = (
    await downloadLinks(lead, '/territoire/acteurs/selection/enquete?selection=tout')
  ).values();
  return { lead, survey, link };
}

async function accept(lead: Visitor, survey: string): Promise<SeenPage> {
  return lead.submit(await lead.get(`${survey}/reponses/decision?selection=tout`), answerWords.accept.fr);
}

/** In euros. */
async function raised(world: World, audience: Audience): Promise<number> {
  const [facts] = (await readFacts(world.ctx, audience, 'all')).values();
  return Number(totalOf(facts?.round ?? []).euroCents) / 100;
}

/** Runs the migration's statement as if an earlier version's survey had stored the round dated 2025, then rolls back. */
async function raisedAfterMigration(world: World): Promise<number> {
  const file = readFileSync(
    new URL('../../../../migrations/0830-register-year-totals.sql', import.meta.url),
    'utf8',
  );
  const tx = await world.parts.database.startTransaction().execute();
  try {
    await sql`update register.survey_decision set undo = jsonb_set(undo, '{written,roundIds}',
      (select jsonb_agg(id) from register.company_fact where date = '2025'))`.execute(tx);
    await sql.raw(/with recursive[^;]+/.exec(file)?.[0] ?? '').execute(tx);
    return await raised({ ...world, ctx: { ...world.ctx, db: tx } }, 'public');
  } finally {
    await tx.rollback().execute();
  }
}

const publicPaths = [
  '/',
  '/acteurs',
  '/acteurs/algolab',
  '/acteurs/algolab/faits',
  '/acteurs/tableau/fonds-leves?annee=2026',
  '/acteurs/faits-entreprises.csv',
  '/acteurs/chiffres.csv?faits=oui',
  '/acteurs.csv',
  '/api/v1/facts',
  '/api/v1/actors',
];

async function pathsShowing(world: World, pattern: RegExp): Promise<string[]> {
  const found: string[] = [];
  for (const path of publicPaths) {
    const { status, body } = await world.visitor().get(path);
    assert.equal(status, 200, path);
    if (pattern.test(body)) found.push(path);
  }
  return found;
}

onPeople(
  'an answer is corrected, counts its rounds once, and leaves public pages once confidential',
  async (world) => {
    const { lead, survey, link } = await start(world);
    const company = world.visitor();
    const mailing = await lead.follow(await lead.get(`${survey}/invitations`), invitationWords.mailAll);
    await lead.submit(mailing, invitationWords.send.fr);
    assert.deepEqual(await mailedTo(world, 'Enquête annuelle 2026'), ['a@exemple.invalid']);
    assert.equal((await lead.get(`${survey}/invitations`)).has('link', invitationWords.mailAll), false);

    await answerSurvey(company, link, { headcount: '480', raised: '23,4 M€', reply13: 'zqprojet' });
    const review = await lead.get(`${survey}/reponses/decision?selection=tout`);
    const form = (await lead.follow(review, answerWords.correct)).form(answerWords.saveCorrection);
    assert.equal((await lead.send(form, { headcount: 'douze' })).status, 422);
    const detail = await lead.send(form, { headcount: '48', raised: '2,34 M€' });
    detail.shows(filled(answerWords.original, '480'));
    const entry = await lastEntry(world);
    assert.partialDeepStrictEqual(entry, { event: 'survey.answer_corrected', role: 'territory_lead' });
    assert.partialDeepStrictEqual(entry.data, { fields: ['headcount', 'raised'] });
    assert.partialDeepStrictEqual(await storedRow(world, 'register.survey_answer', { state: 'waiting' }), {
      answers: { headcount: '48' },
      original: { answers: { headcount: '480' } },
    });
    assert.equal((await lead.submit(review, answerWords.accept.fr)).status, 422);
    await accept(lead, survey);
    assert.equal((await lead.send(form, { headcount: '49' })).status >= 409, true);

    await importFacts(lead, 'Nom;Date;Montant;Tour\nAlgolab;2026-03-10;1,5 M€;Série A\n');
    assert.equal(await raised(world, 'public'), 2_340_000);
    (await company.get('/acteurs/algolab/faits')).shows(factWords.inYearTotal);
    assert.match(reportCard(await draftReport(lead, 2026), 'Fonds levés'), /2 340 000/);
    const total = /2,34\sM|2\s?340\s?000/;
    assert.equal((await pathsShowing(world, total)).length, 8);
    assert.ok((await pathsShowing(world, /zqprojet/)).includes('/api/v1/actors'));

    const reissue = await lead.follow(await lead.get(`${survey}/invitations`), invitationWords.reissue);
    const [again = ''] = (await downloadLinks(lead, reissue.path)).values();
    await answerSurvey(company, again, {
      reply13: '',
      confidential: ['raised', 'question_13', 'headcount'],
    });
    const hidden = await accept(lead, survey);
    assert.deepEqual([await raised(world, 'public'), await raised(world, 'team')], [1_500_000, 2_340_000]);
    assert.deepEqual(await pathsShowing(world, new RegExp(`${total.source}|840\\s?(000|k)|zqprojet`)), []);
    assert.equal((await company.get('/acteurs?q=zqprojet')).has('link', 'Algolab'), false);
    const report = await lead.get('/territoire/rapports/2026');
    assert.doesNotMatch(report.text, /2 340 000|840 000/);
    assert.ok(report.root.querySelectorAll('.report-number').every((one) => one.text !== '48'));
    assert.deepEqual([...(await confidentialColumns(world.ctx)).values()], [['col_1']]);

    // The team's undo does not publish what the company hid.
    await lead.submit(hidden, answerWords.undo.fr);
    assert.deepEqual([await raised(world, 'public'), await raised(world, 'team')], [1_500_000, 2_340_000]);
    assert.deepEqual(await pathsShowing(world, /zqprojet/), []);

    const facts = async () => (await company.get('/acteurs/faits-entreprises.csv')).body;
    await importFacts(lead, 'Nom;Date;Montant;Tour\nAlgolab;2023;4,56 M€;Total de l’année\n');
    assert.match(await facts(), /,4560000/);
    await importFacts(lead, 'Nom;Date;Montant;Tour\nAlgolab;2023-09-10;840 k€;Série B\n', {
      confidential: 'yes',
    });
    assert.doesNotMatch(await facts(), /,4560000/);

    await importFacts(lead, 'Nom;Date;Montant\nAlgolab;2025;3 M€\nAlgolab;2025-03-10;1 M€\n');
    assert.deepEqual(
      [await raised(world, 'public'), await raisedAfterMigration(world)],
      [5_500_000, 4_500_000],
    );
  },
);

onPeople('an old file brings back neither a corrected figure nor a confidential one', async (world) => {
  const { lead, survey, link } = await start(world);
  const company = world.visitor();
  const preview = async (file: string): Promise<SeenPage> =>
    checkColumns(lead, await sendOwnFile(lead, file));
  const remarksOf = async ({ path }: SeenPage): Promise<string[]> =>
    (await countRemarks(world.ctx, path.split('/').at(-1) ?? '')).map(({ code }) => code).sort();
  const figures = 'Nom;Site;Effectif 2026;CA 2026 (€);Effectif 2025\nAlgolab;algolab.example;7319;654321;~5';
  const first = await checkColumns(lead, await sendOwnFile(lead, figures), { accounts: 'public' });
  assert.match(first.text, new RegExp(`${summaryWords.toCheck.fr} 1 ligne.*~5`));
  await confirmImport(lead, first);
  const rounds =
    'Nom;Tour;Montant;Date closing\nAlgolab;Seed;600 k€;15/02/2026\nAlgolab;Série A;3 M$;22/06/2026';
  assert.equal((await sendOwnFile(lead, rounds)).form('Aperçu').fields['contenu'], 'facts');
  await importFacts(lead, rounds);

  await answerSurvey(company, link, {
    headcount: '7325',
    turnover: '700000',
    raised: '4 M€',
    reply13: 'zqprojet',
  });
  assert.match(
    (await lead.get(`${survey}/reponses/decision?selection=tout`)).text,
    /600 000 €.*3 000 000 USD/,
  );
  await accept(lead, survey);
  const again = await preview(figures);
  assert.deepEqual(await remarksOf(again), ['FIGURE_REMOVED', 'TYPED_KEPT']);
  const asFacts = 'Nom;Effectif 2026;CA 2026 (€)\nAlgolab;7319;654321';
  const repeated = await sendFacts(lead, asFacts);
  repeated.shows(outcomeWords.removed);
  repeated.shows(factImportWords.nothing);
  const old = /7\s?319|654\s?321/;
  assert.match((await lead.get('/acteurs/algolab/chiffres')).text, old);

  const reissue = await lead.follow(await lead.get(`${survey}/invitations`), invitationWords.reissue);
  const [second = ''] = (await downloadLinks(lead, reissue.path)).values();
  await answerSurvey(company, second, { confidential: ['headcount', 'turnover', 'question_13'] });
  await accept(lead, survey);
  const older = await preview(
    'Nom;Site;Effectif 2026;Projet;Thématiques\nAlgolab;algolab.example;7301;zqancien;',
  );
  assert.deepEqual(await remarksOf(older), ['CONFIDENTIAL_KEPT']);
  (await sendFacts(lead, asFacts.replace('7319', '7301'))).shows(outcomeWords.withheld);
  assert.doesNotMatch((await company.get('/acteurs/algolab/chiffres')).text, old);
  assert.match((await lead.get('/acteurs/algolab/chiffres')).text, old);
  assert.deepEqual(await pathsShowing(world, /\b(?:7\s319|654\s?321|7\s325)\b|zqprojet/), []);
});
