import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createApp } from '#app/app.ts';
import { closeVote } from '#council/votes/close.actions.ts';
import { resultWords } from '#council/votes/messages.ts';
import { verifyAll } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { fictitiousKey } from '#kit/ui/fictitious-name.tsx';
import { findAnswer } from '#label/candidature/dossier/draft.queries.ts';
import { filingWords } from '#label/candidature/filing/messages.ts';
import { readPlan } from '#label/candidature/plan/queries.ts';
import { planSums } from '#label/candidature/plan/sums.rules.ts';
import { dossierWords } from '#label/core/dossier.messages.ts';
import { readDossierContent } from '#label/example/dossier.example.ts';
import { readExamplePlan } from '#label/example/plan.example.ts';
import { readPlanProgress } from '#label/held/project/queries.ts';
import { progressSums } from '#label/held/project/sums.rules.ts';
import { storySubject } from '#people/public.ts';
import { programmeFileShape } from '#results/core/file.rules.ts';
import { moveTo } from '../../../test/harness/decision-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { lastEntry, storedRows } from '../../../test/harness/stored.ts';
import { type SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, story, type World } from '../../../test/harness/world.ts';
import { loadExampleYear } from '../example-year/example.ts';
import { signedBy, viewerOf } from '../example-year/year.ts';
import { opinionWords, recap, storyWords } from './messages.ts';
import { decisionReasons, opinionText } from './opinion.rules.ts';
import { adoptedResolution } from './progress.queries.ts';
import {
  type ActionKey,
  applicationId,
  applicationPath,
  applicationSlug,
  mandateOf,
  projectPath,
  storyPath,
  tablePath,
  talkPath,
} from './rules.ts';

type Answers = Readonly<Record<string, string>>;

/** Sends the form that has this field, with its hidden and prefilled values. */
function submit(who: Visitor, page: SeenPage, field: string, answers: Answers = {}): Promise<SeenPage> {
  const form = page.root.querySelector(`main [name="${field}"]`)?.closest('form') ?? assert.fail(page.text);
  const inputs = form.querySelectorAll(
    'input[type=hidden], input[type=text], input[type=date], input[checked]',
  );
  const values = [
    ...inputs.map((one) => [one.getAttribute('name'), one.getAttribute('value') ?? '']),
    ...form
      .querySelectorAll('option[selected]')
      .map((one) => [one.closest('select')?.getAttribute('name'), one.getAttribute('value')]),
    ...form.querySelectorAll('textarea').map((one) => [one.getAttribute('name'), one.text]),
  ];
  return who.post(form.getAttribute('action') ?? page.path, { ...Object.fromEntries(values), ...answers });
}

/** As release 0.9's buttons did: the post opens the form, whoever's it is. */
async function play(who: Visitor, step: ActionKey, field: string, answers: Answers = {}): Promise<SeenPage> {
  const page = (await who.post(storyPath, { step })).withStatus(200);
  assert.ok(page.root.querySelector(`[data-story-form=${step}], [data-story-next=${step}]`), page.text);
  return (await submit(who, page, field, answers)).withStatus(200);
}

function keepFinding(who: Visitor, { root, path }: SeenPage): Promise<SeenPage> {
  const fields = root.querySelector('[aria-labelledby=proposes] form')?.querySelectorAll('input') ?? [];
  const values = fields.map((one) => [one.getAttribute('name'), one.getAttribute('value')]);
  return who.post(path, Object.fromEntries(values));
}

function textsOf({ root }: SeenPage, selector: string): string[] {
  return root.querySelectorAll(selector).map((one) => one.text);
}

/** Presses the button of the story's bar or page. */
function press(who: Visitor, { root, text }: SeenPage): Promise<SeenPage> {
  const forms = root.querySelectorAll('.story-bar form, main [data-story-next]');
  assert.equal(forms.length, 1, text);
  const fields = forms[0]?.querySelectorAll('[name=step], [name=open]') ?? [];
  const values = fields.map((one) => [one.getAttribute('name'), one.getAttribute('value')]);
  return who.post(storyPath, Object.fromEntries(values));
}

function assertShows(page: SeenPage, step: ActionKey, path: string): SeenPage {
  assert.ok(page.withStatus(200).path.startsWith(path), `${step} ends on ${page.path}: ${page.text}`);
  assert.ok(page.root.querySelector(`.story-bar [data-story-done=${step}][data-announced]`), page.text);
  return page;
}

function assertWayOn({ root, text }: SeenPage, step: ActionKey): void {
  assert.ok(root.querySelector(`.story-bar [data-story-next=${step}] button`), text);
}

async function nextOffered(who: Visitor): Promise<string | undefined> {
  return (await who.get(storyPath)).root.querySelector('[data-story-next]')?.getAttribute('data-story-next');
}

/** The public totals of real acts, and all that is public of 2014. */
async function realRecords(world: World): Promise<unknown[]> {
  const visitor = world.visitor();
  const read = async (path: string): Promise<string> => {
    const answer = await visitor.raw(path);
    assert.equal(answer.status, 200, path);
    return answer.text();
  };
  const records: unknown[] = [];
  for (const path of ['/labels.json', '/conseil/deliberations.csv', '/financements/tableau.csv'])
    records.push((await read(path)).split('\n').filter((line) => !line.startsWith('rehearsal,')));
  const { axes, total } = programmeFileShape.parse(JSON.parse(await read('/programme.json')));
  const figures = [...axes.flatMap((axis) => axis.figures), ...total];
  records.push(figures.filter((one) => !one.fictitious).map(({ key, value }) => [key, value]));
  const past = '/candidatures/digital-grenoble-2014';
  for (const path of [
    past,
    `${past}/fil`,
    `${past}/suivi`,
    '/conseil/deliberations/soutien-digital-grenoble-2014',
  ])
    records.push((await visitor.get(path)).withStatus(200).root.querySelector('main')?.structuredText);
  const id = exampleId('candidature/digital-grenoble-2014');
  records.push(await sqlOn(world, 'select seq from journal.entry where subject like $1', [`%${id}`]));
  return records;
}

/** Without scripts, the plan's one button saves its cells. */
function closeGap(who: Visitor, plan: SeenPage): Promise<SeenPage> {
  const cell = plan.root.querySelector('[data-story-jump]')?.getAttribute('href')?.replace('#f-', '') ?? '';
  const seen = plan.root.querySelector(`[name="${cell}"]`)?.getAttribute('data-seen');
  return who.post(plan.path, { _seen: `${cell}:${seen}`, [cell]: '370 000' });
}

/** The year of the harness's clock is 2026. */
async function assertFirstYear(world: World): Promise<void> {
  const progress = await readPlanProgress(world.ctx, applicationId, '2026-11-23');
  assert.partialDeepStrictEqual(progressSums(progress, 2025), {
    planned: { amount: 830_000_00 },
    spent: { amount: 690_000_00, precision: 'atLeast' },
    received: { amount: 730_000_00 },
  });
  assert.deepEqual(progress.actions.map(({ state }) => state === 'late').slice(0, 3), [false, true, false]);
  assert.deepEqual(
    progress.filed?.funding.map(({ state }) => state),
    ['voted', 'promised', 'voted', 'asked', 'planned', 'voted'],
  );
}

/** The president counts the visitor's one ballot, which is against. */
async function rejectElsewhere(world: World, who: Visitor): Promise<void> {
  const seat = await play(who, 'vote', 'choice', { choice: 'against' });
  const slug = seat.path.split('/')[3] ?? '';
  const president = await viewerOf(world.ctx, 'council-president', 'council-seat-1');
  assert.ok(
    president &&
      (
        await closeVote(signedBy(world.ctx, president), president, {
          slug,
          rank: 2,
          once: crypto.randomUUID(),
        })
      ).ok,
  );
  assert.equal((await who.post(storyPath, { step: 'filing' })).path, storyPath);
}

async function playToTheLabel(world: World, who: Visitor): Promise<void> {
  await keepFinding(who, await who.post(storyPath, { step: 'finding' }));
  await closeGap(who, await who.post(`/en${storyPath}`, { step: 'budget' }));
  assert.equal((await readPlan(world.ctx, applicationId)).ambition, (await readExamplePlan()).ambition.en);
  const { answers } = await readDossierContent();
  for (const [question, said] of Object.entries(answers))
    assert.ok((await findAnswer(world.ctx, applicationId, question))?.text === said.en, question);
  assert.ok((await who.get(`${applicationPath}/dossier/lecture`)).root.querySelector('.answer-text img'));
  const lead = await world.enter('mandate/territory-lead');
  await submit(lead, await lead.get(`${applicationPath}/dossier/questions/directeur`), 'text', {
    text: 'Camille Roux',
  });
  const letter = await who.post(storyPath, { step: 'support' });
  assertWayOn(await who.post(`${letter.path}/refus`, { declines: 'yes' }), 'support');
  await who.post(storyPath, { step: 'support' });
  const preview = await play(who, 'support', 'capacity', { name: 'Alex', capacity: 'PDG', step: 'preview' });
  await submit(who, preview, 'step', { step: 'sign' });
  assert.equal(
    (await storedRows(world, 'label.letter_invitation', { candidature_id: applicationId })).length,
    8,
  );
  await rejectElsewhere(world, who);
  assert.equal(await nextOffered(who), 'vote');
  const seat = await who.post(storyPath, { step: 'vote' });
  const texts = await who.get(seat.path.replace('/ma-place', '/points/2/textes'));
  assert.ok(texts.root.querySelector('#note') && texts.root.querySelector('[data-story-next=vote]'));
  await play(who, 'vote', 'choice', { choice: 'for' });
  assert.equal(await nextOffered(who), 'filing', 'an answer given outside the story counts');
  const filed = await play(who, 'filing', 'attests', { attests: 'yes' });
  assert.ok(filed.root.querySelector('[data-story-done=filing][data-announced]'));
  const check = await who.get(`${applicationPath}/dossier/verification`);
  check.shows(filingWords.unchanged.fr(1)).lacks(dossierWords.goFile, dossierWords.checkLead);
  await play(who, 'score', 'score-C1', { 'score-C1': '5', act: 'give' });
  const sentBack = { answer: 'requires_modification', comment: 'À revoir.' };
  assertWayOn(await play(who, 'decision', 'answer', sentBack), 'decision');
  (await play(who, 'decision', 'answer', { answer: 'approved' })).shows(opinionWords.synthesis.fr('4,2'));
}

async function assertEnding(world: World, who: Visitor): Promise<void> {
  const resolution = await adoptedResolution(world.ctx);
  const act = await who.get(`/conseil/deliberations/${resolution?.slug}`);
  act.shows(resultWords.names.fr);
  assert.deepEqual(textsOf(act, '.commitment-head'), [], 'the story publishes no commitment');
}

story('the story starts in the table, and one button leads from each result to the next', async (world) => {
  await loadExampleYear(world.ctx);
  const before = await realRecords(world);
  const who = world.visitor();
  assert.ok(!(await who.get('/')).root.querySelector('.story-bar'), 'no bar before anybody begins');
  const opening = await who.get('/territoire');
  opening.shows('84 entreprises réelles').lacks('94 entreprises', 'passées par un incubateur');
  assert.equal(textsOf(opening, '.block-cards .block-card').length, 3);
  const table = await press(who, await who.get(storyPath));
  assert.equal(table.path, tablePath);
  const kept = await keepFinding(who, await press(who, table));
  const site = assertShows(await press(who, kept), 'finding', '/territoire');
  assert.equal(textsOf(site, '.block-cards .block-card').length, 4);
  const landscape = assertShows(await press(who, site), 'finding', '/acteurs/paysage');
  const short = await press(who, landscape);
  assert.equal(short.path, talkPath);
  assert.match(textsOf(short, '#diapositive-plan-funders').join(), /120\sk€/);
  const balanced = await closeGap(who, await press(who, short));
  const talk = assertShows(await press(who, balanced), 'budget', talkPath);
  assert.doesNotMatch(textsOf(talk, '#diapositive-plan-funders').join(), /120\sk€/);
  (await who.get(storyPath)).shows(recap([3_300_000_00, 900_000_00, 3_300_000_00]));
  const supporters = assertShows(await press(who, talk), 'support', applicationPath);
  supporters.shows('Nivosphère', fictitiousKey);
  const vote = assertShows(await press(who, supporters), 'vote', '/conseil/deliberations/');
  assert.equal(planSums(await readPlan(world.ctx, applicationId)).secured.amount, 2_520_000_00);
  const question = await press(who, vote);
  await submit(who, question, 'text', { text: 'Camille Roux' });
  // After an automatic save, the button has nothing left to write.
  const answered = await submit(who, await who.get(question.path), 'text');
  const dossier = assertShows(await press(who, answered), 'dossier', `${applicationPath}/dossier/lecture`);
  assert.ok(dossier.root.querySelector('.story-bar a[href$="/dossier.pdf"]'));
  dossier.shows('2e rang');
  const filed = await submit(who, await press(who, dossier), 'attests', { attests: 'yes' });
  const label = assertShows(await press(who, filed), 'decision', applicationPath);
  assert.ok(label.root.querySelector('[data-labelled]') && !supporters.root.querySelector('[data-labelled]'));
  assert.match(
    label.root.querySelector('[data-labelled] + p:has(a[href$="/extrait.pdf"])')?.text ?? '',
    /^Décision du 23 novembre 2026 .*, Ministère.* jusqu’au /,
  );
  const project = assertShows(await press(who, label), 'followUp', projectPath);
  await assertFirstYear(world);
  assert.match((await who.get('/programme')).text, /7\s?territoires labellisés.*sur la carte, dont 7 /s);
  assert.equal((await press(who, project)).withStatus(200).path, '/acteurs/imports/nouveau');

  const authorOf = async (event: string): Promise<unknown> => {
    const query = 'select mandate_id from journal.entry where event = $1 order by seq desc limit 1';
    return (await sqlOn<{ mandate_id: string | null }>(world, query, [event]))[0]?.mandate_id;
  };
  assert.equal(await authorOf('letter.signed'), null);
  assert.equal(await authorOf('review.given'), mandateOf('expert'));
  assert.equal(await authorOf('decision.taken'), mandateOf('deciding-authority'));
  assert.equal(await authorOf('plan.followed'), mandateOf('territory-lead'));
  assert.deepEqual(await realRecords(world), before);
  await assertEnding(world, who);
});

story('the story is played through the ordinary actions, and changes no real record', async (world) => {
  await loadExampleYear(world.ctx);
  const before = await realRecords(world);
  const { seq } =
    (await sqlOn<{ seq: bigint }>(world, 'select max(seq) as seq from journal.entry', []))[0] ?? {};
  const who = world.visitor();
  await playToTheLabel(world, who);
  await who.post(storyPath, { step: 'followUp' });
  const followed = await lastEntry(world);
  assert.ok((await who.post(storyPath, { step: 'followUp' })).root.querySelector('[data-story-end]'));
  assert.deepEqual(await lastEntry(world), followed);

  assert.deepEqual(await realRecords(world), before);
  assert.deepEqual(
    await storedRows(world, 'label.figure_choice', { candidature_id: applicationId, figure_id: null }),
    [],
  );
  const unsigned = await sqlOn<{ event: string }>(
    world,
    `select distinct event from journal.entry where seq > $1 and mandate_id is null and event not like 'letter.%'`,
    [seq],
  );
  assert.deepEqual(
    unsigned.map(({ event }) => event),
    ['letter_refusal.recorded'],
  );
  const { territories } = programmeFileShape.parse(await (await who.raw('/programme.json')).json());
  assert.ok(territories.some(({ key }) => key === applicationSlug));
  await assertEnding(world, who);
  assert.partialDeepStrictEqual((await verifyAll(world.ctx)).records, { intact: true, faults: [] });

  const outside = new Visitor(createApp({ ...world.parts, demo: false }));
  for (const path of ['/', `${applicationPath}/fil`])
    assert.doesNotMatch((await outside.get(path)).body, /data-story|\/parcours/);
});

story('the story goes on after the expert stands aside', async (world) => {
  await loadExampleYear(world.ctx);
  const who = world.visitor();
  await keepFinding(who, await who.post(storyPath, { step: 'finding' }));
  await closeGap(who, await who.post(storyPath, { step: 'budget' }));
  const preview = await play(who, 'support', 'capacity', { name: 'Alex', capacity: 'PDG', step: 'preview' });
  await submit(who, preview, 'step', { step: 'sign' });
  await play(who, 'vote', 'choice', { choice: 'for' });
  await play(who, 'dossier', 'text', { text: 'Camille Roux' });
  await play(who, 'filing', 'attests', { attests: 'yes' });
  const review = await who.post(storyPath, { step: 'score' });
  const assignment = `[name=assignment][value="${review.path.split('/').at(-1)}"]`;
  const form = (await who.get('/expertise')).root.querySelector(assignment)?.closest('form');
  const named = form?.querySelector('[name=named]')?.getAttribute('value') ?? assert.fail();
  (await who.post('/expertise/conflits', { named, reason: 'Un client.' })).withStatus(200);
  assert.equal(await nextOffered(who), 'decision');
  await press(who, await who.get(storyPath));
  assert.equal(await nextOffered(who), 'followUp');
  const authority = await world.enter('mandate/deciding-authority');
  (await authority.get(`/decisions/${applicationSlug}`)).shows(opinionWords.unscored.fr);
});

test('the opinion and the decision are true to low scores', () => {
  const praise = [{ criterion: 'C1', weighs: 'for', text: 'Bien.' }] as const;
  const weights = (average: number | null, score: number | null): string[] =>
    decisionReasons({ average, criteria: [{ criterion: 'C1', score }] }, praise, 'fr').map(
      ({ criterion, weighs }) => `${criterion === 'C1' ? criterion : 'overall'} ${weighs}`,
    );
  assert.equal(opinionText(0.8, 'fr'), opinionWords.departs.fr('0,8'));
  assert.deepEqual(weights(0.8, 0), ['overall for', 'C1 against']);
  assert.deepEqual(weights(4, 4), ['C1 for']);
  assert.deepEqual(weights(null, null), ['overall for']);
});

onPeople('outside demo mode, neither route exists', async (world) => {
  const last = await lastEntry(world);
  const closed = new Visitor(createApp({ ...world.parts, demo: false }));
  const forwarded = { 'x-forwarded-for': '203.0.113.7' };
  const body = new URLSearchParams({ step: 'finding' });
  for (const path of [storyPath, `/en${storyPath}`])
    for (const init of [{}, { method: 'POST', body }]) {
      assert.equal((await closed.raw(path, init)).status, 404);
      assert.equal((await world.visitor().raw(path, { ...init, headers: forwarded })).status, 404);
    }
  assert.deepEqual(await lastEntry(world), last);
});

story('an example that was loaded without a plan goes from its finding to its supporters', async (world) => {
  await record(world.ctx, { event: 'example.loaded', subject: storySubject }, async () => ok(null));
  const who = world.visitor();
  const kept = await keepFinding(who, await who.post(storyPath, { step: 'finding' }));
  assertShows(await press(who, kept), 'finding', '/territoire');
  assert.equal(await nextOffered(who), 'support');
  (await who.get(storyPath)).shows(storyWords.skipped);
});

story('a withdrawn application ends the story', async (world) => {
  await record(world.ctx, { event: 'example.loaded', subject: storySubject }, async () => ok(null));
  await moveTo(world, 'abandoned');
  const last = await lastEntry(world);
  const page = await world.visitor().post(storyPath, { step: 'finding' });
  assert.equal(page.shows(storyWords.stopped).root.querySelector('[data-story-next]'), null);
  assert.deepEqual(await lastEntry(world), last);
});

story('an example that was loaded without the story offers none, and no button changes it', async (world) => {
  const last = await lastEntry(world);
  const who = world.visitor();
  for (const path of ['/', '/entrer-comme']) assert.doesNotMatch((await who.get(path)).body, /data-story/);
  (await who.post(storyPath, { step: 'finding' })).shows(storyWords.absent);
  assert.deepEqual(await lastEntry(world), last);
});
