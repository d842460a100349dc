// A competition on an empty instance: 40 applications, a pass mark, a pitch for 12, and 5 winners, one of whom declines.
// The manager, a juror and that winner follow links in the browser. The others, all fictitious, use the harness.
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { getRequestListener } from '@hono/node-server';
import { createApp } from '#app/app.ts';
import { declineWords, stepTitles } from '#funding/applications/messages.ts';
import { verifyBooks } from '#funding/audit/verification.queries.ts';
import { callWords } from '#funding/calls/messages.ts';
import { readyQuestionnaire } from '#funding/calls/ready-forms.messages.ts';
import { scheduleWords } from '#funding/calls/schedule.messages.ts';
import { mailSubjects } from '#funding/core/mail.messages.ts';
import { fundingWords, totalNames } from '#funding/core/messages.ts';
import { rankingWords as grantWords } from '#funding/decisions/messages.ts';
import { rehearsalIbans, rehearsalSirets } from '#funding/example/example.ts';
import { balancesOn } from '#funding/ledger/entries.queries.ts';
import { envelopeFormWords } from '#funding/ledger/messages.ts';
import { grantCallPages } from '#funding/overview/call-kind.page.ts';
import { callPageWords, nextStepNames } from '#intake/calls/messages.ts';
import { decidingWords } from '#jury/deciding/messages.ts';
import { juryWords } from '#jury/panels/messages.ts';
import { scoringWords } from '#jury/scoring/messages.ts';
import { setupWords } from '#jury/setup/messages.ts';
import { shortlistWords } from '#jury/shortlist/messages.ts';
import { decimalEuros, formatAmount } from '#kit/base/money.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { form } from '../harness/applying-steps.ts';
import { applicant, linksOf, promised } from '../harness/grant-jury-steps.ts';
import { sqlOn } from '../harness/other-file.ts';
import { outbox, storedRow } from '../harness/stored.ts';
import { openForServing } from '../harness/test-database.ts';
import { Visitor } from '../harness/visitor.ts';
import { filled, type Wording } from '../harness/wording.ts';
import { worldOn } from '../harness/world.ts';
import { axeViolations, launchChromium, shoot } from './chromium.ts';
import { streetOf, type Walker } from './walk.ts';

const source = await openForServing();
const server = createServer();
await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
const url = `http://localhost:${(server.address() as AddressInfo).port}`;
const empty = worldOn(source, { example: false, sandbox: false, publicUrl: url });
// With `smtp`, messages wait in the outbox, where the test reads them: nothing here sends them.
const app = createApp({ ...empty.parts, demo: false, smtp: true });
const world = { ...empty, visitor: () => new Visitor(app) };
server.on('request', getRequestListener(app));
const browser = await launchChromium();
const complaints: string[] = [];
const street = streetOf(browser, url, complaints);
const pictures = process.env['TOTEM_PICTURES'];

after(async () => {
  await browser.close();
  server.closeAllConnections();
  await new Promise((closed) => server.close(closed));
  await source.close();
});

const [call, envelope] = ['Amorçage', 'Fonds d’amorçage'];
const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i);
const titleOf = (number: number): string => `Projet ${String(number).padStart(2, '0')}`;
const numberIn = (text: string): number => Number(/Projet (\d\d)/.exec(text)?.[1]);
const emailOf = (number: number): string => `societe-${number}@candidat.invalid`;
const askedBy = (number: number): bigint => 2_000_000n - 10_001n * BigInt(number);
/** Up to 12 miss the pass mark of 3, and from 29 are the best twelve. */
const firstScore = (number: number): number => 2 + [12, 28, 34].filter((limit) => number > limit).length;
/** The pitch turns the first ranking over: 29 is the best. */
const pitchScore = (number: number): number => 49 - number;
const ids = new Map<number, string>();

/** Waits for the page that a click leads to, and not for Turbo's preview of it. */
async function leave({ page }: Walker, click: () => Promise<void>): Promise<void> {
  await page.evaluate(() => document.querySelector('main')?.setAttribute('data-left', ''));
  await click();
  await page.locator('html:not([aria-busy],[data-turbo-preview]) main:not([data-left])').waitFor();
  await page.waitForLoadState();
}

function follow(who: Walker, link: Wording, within = 'main'): Promise<void> {
  return leave(who, () => who.follows(link, who.page.locator(within)));
}

const openTab = (who: Walker, tab: Wording): Promise<void> => follow(who, tab, 'main .view-tabs');

async function submit(
  who: Walker,
  button: Wording,
  answers: Parameters<Walker['fills']>[0] = {},
): Promise<void> {
  await who.fills(answers);
  await leave(who, () => who.presses(button));
  assert.deepEqual(await who.page.locator('.error-summary').allInnerTexts(), []);
}

async function doTask(manager: Walker, task: { fr: string }): Promise<void> {
  await leave(manager, () => manager.page.locator('.shell-menu a').first().click());
  const link = manager.find('link', new RegExp(`${task.fr}\\s:\\s${call}`));
  await leave(manager, () => link.first().click());
}

/** Adds to `complaints` what axe finds, and what is cut off on a phone or on a wide screen. */
async function look({ page }: Walker, name: string): Promise<void> {
  complaints.push(...(await axeViolations(page)).map((fault) => `${name}: ${fault}`));
  const own = page.viewportSize()?.width ?? 1440;
  for (const width of own === 320 ? [320] : [320, own]) {
    await page.setViewportSize({ width, height: 900 });
    const cutOff = await page.evaluate(() =>
      [...document.querySelectorAll('html, main .view-tabs')]
        .filter((one) => one.scrollWidth > one.clientWidth)
        .map((one) => one.localName),
    );
    complaints.push(...cutOff.map((tag) => `${name}: <${tag}> is cut off at ${width} px`));
    if (pictures) await shoot(page, join(pictures, `${name}-${width}.png`), { width, colorScheme: 'light' });
  }
}

/** The applicants who got this mail. */
async function mailed(subject: { fr: string }): Promise<string[]> {
  const mails = (await outbox(world)).filter((one) => one.subject.startsWith(`${subject.fr} –`));
  return mails
    .map((one) => one.to)
    .filter((to) => to.endsWith('@candidat.invalid'))
    .sort();
}

async function openCall(manager: Walker): Promise<void> {
  await manager.opens((await issueSetUpLink(world.ctx)) ?? '');
  await submit(manager, settingsWords.create, {
    personName: 'Anna (fictive)',
    email: 'anna@cap.invalid',
    name: 'Cap Innovation',
    programme: true,
  });
  await follow(manager, callPageWords.calls, '.shell-menu');
  await follow(manager, callPageWords.newCall);
  await look(manager, '01-new-call');
  await follow(manager, grantCallPages.prize);
  await submit(manager, envelopeFormWords.open, {
    nameFr: envelope,
    axis: 'other',
    amount: '90 000',
    act: 'Délibération 2026-40',
    funder: 'Cap Métropole (fictive)',
    siret: rehearsalSirets[0],
    iban: rehearsalIbans[0],
  });
  await manager.unfolds(scheduleWords.more);
  await submit(manager, callWords.publish, {
    titleFr: call,
    closesOn: '2026-11-30',
    closesAt: '12:00',
    'schedule-1-basis': 'final',
    'schedule-1-months': '12',
  });
  await look(manager, '02-call');
}

async function apply(number: number): Promise<Visitor> {
  const [founder, title] = [await applicant(world, number), titleOf(number)];
  const questions = readyQuestionnaire.items.filter((one) => 'required' in one && one.required);
  const filed = await founder.send((await founder.get(form)).form(callWords.apply.fr), {
    ...Object.fromEntries(questions.map(({ key }) => [`reply${key}`, 'Une réponse.'])),
    title,
    territory: 'Brest',
    description: 'Un prototype.',
    cost: '40 000',
    asked: decimalEuros(askedBy(number)),
    attests: true,
  });
  filed.withStatus(200);
  ids.set(number, String((await storedRow(world, 'funding.application', { title }))['id']));
  return founder;
}

async function scoreAll(email: string, criteria: number, scoreOf: (number: number) => number): Promise<void> {
  const juror = await promised(world, email);
  const assigned = new Set(await juror.ids());
  for (const [number, id] of [...ids].filter(([, one]) => assigned.has(one))) {
    const scores = range(1, criteria).map((rank) => [`score-C${rank}`, String(scoreOf(number))]);
    (await juror.score(id, Object.fromEntries(scores))).withStatus(200);
  }
}

async function firstRound(manager: Walker): Promise<void> {
  const readers = range(1, 3).map((number) => `lecture-${number}@jury.invalid`);
  await doTask(manager, nextStepNames.setUpJury);
  await look(manager, '03-jury-set-up');
  await submit(manager, juryWords.invite, {
    jurors: readers.join('\n'),
    passMark: '3',
    sharing: 'spread',
    readers: '1',
  });
  for (const email of readers) await scoreAll(email, 4, firstScore);
  await submit(manager, setupWords.close);
  await openTab(manager, juryWords.ranking);
  await look(manager, '04-ranking');

  await openTab(manager, callPageWords.applications);
  await look(manager, '05-applications');
  await openTab(manager, callPageWords.jury);
  await openTab(manager, juryWords.secondRound);
  const passing = (await manager.seen()).field('application').values;
  assert.deepEqual(new Set(passing), new Set(range(13, 40).map((number) => ids.get(number))));
  const message = 'Audition le 8 décembre à 9 h, à Brest.';
  await manager.fills({ best: '12', notify: 'all', message });
  await look(manager, '06-shortlist');
  await submit(manager, shortlistWords.save);
  await manager.reads(filled(shortlistWords.notified, 12));
  assert.deepEqual(
    (await outbox(world, { body: message })).map((one) => one.to).sort(),
    range(29, 40).map(emailOf),
  );
}

async function pitch(manager: Walker): Promise<void> {
  const [onPhone, other] = ['audition-1@jury.invalid', 'audition-2@jury.invalid'];
  await submit(manager, juryWords.invite, {
    jurors: `${onPhone}, ${other}`,
    'criterion-1-name': 'Audition',
    scaleMax: '20',
  });
  await look(manager, '07-second-jury');
  await scoreAll(other, 1, (number) => pitchScore(number) - 1);

  const juror = await street.passerBy({ viewport: { width: 320, height: 900 }, reducedMotion: 'reduce' });
  await juror.opens((await linksOf(world, onPhone))[0] ?? '');
  await submit(juror, scoringWords.start, { promise: true });
  await follow(juror, scoringWords.next);
  await look(juror, '08-scoring');
  for (const _ of range(1, 12)) {
    const number = numberIn((await juror.page.locator('h1').textContent()) ?? '');
    await submit(juror, scoringWords.saveAndNext, { 'score-C1': String(pitchScore(number)) });
  }
  await juror.reads(scoringWords.finished);
  await juror.page.context().close();

  await submit(manager, setupWords.close);
  await openTab(manager, juryWords.secondRanking);
  await look(manager, '09-second-ranking');
}

async function choicesOf(manager: Walker, numbers: readonly number[]): Promise<string[]> {
  const { fields } = (await manager.seen()).form(decidingWords.preview);
  return numbers.map((number) => fields[`choice-${ids.get(number)}`] ?? '');
}

async function decide(manager: Walker): Promise<void> {
  await doTask(manager, nextStepNames.decide);
  await manager.unfolds(decidingWords.line);
  await submit(manager, decidingWords.redraw, { lineWaiting: '2' });
  assert.deepEqual(await choicesOf(manager, range(1, 40)), [
    ...Array(28).fill('refused'),
    ...Array(5).fill('chosen'),
    ...Array(2).fill('waiting'),
    ...Array(5).fill('refused'),
  ]);
  await look(manager, '10-decision');
  await submit(manager, decidingWords.preview, {
    [`amount-${ids.get(29)}`]: '15 000,55',
    refusalReasons: 'Le budget va aux dossiers les mieux classés.',
    reasons: 'Le projet est parmi les mieux classés.',
    act: 'Décision 2026-01',
    eligible: true,
  });
  await look(manager, '11-preview');
  await submit(manager, decidingWords.confirm);
  await manager.reads(decidingWords.done, filled(decidingWords.decided, 38));
  assert.deepEqual(await mailed(mailSubjects.awarded), range(29, 33).map(emailOf));
  assert.deepEqual(await mailed(mailSubjects.waitlisted), [34, 35].map(emailOf));
  assert.equal((await mailed(mailSubjects.refused)).length, 33);
}

async function decline(founder: Visitor, number: number): Promise<void> {
  const winner = await street.passerBy({ reducedMotion: 'reduce' });
  await winner.page.context().addCookies(founder.cookies.map((cookie) => ({ ...cookie, url })));
  const mails = await outbox(world, { to: emailOf(number) });
  const award = mails.find((one) => one.subject.startsWith(mailSubjects.awarded.fr));
  await winner.opens(/http:\S+/.exec(award?.body ?? '')?.[0] ?? assert.fail('the award’s mail has no link'));
  await look(winner, '12-award');
  await follow(winner, stepTitles.decline);
  await look(winner, '13-decline');
  await submit(winner, stepTitles.decline, { reasons: 'Nous avons levé des fonds.' });
  await winner.reads(declineWords.declined);
  await winner.page.context().close();
}

async function replace(manager: Walker): Promise<void> {
  await doTask(manager, grantWords.task);
  assert.deepEqual(await choicesOf(manager, [34, 35]), ['chosen', 'waiting']);
  await look(manager, '14-waiting-list');
  await submit(manager, decidingWords.preview, {
    reasons: 'Premier de la liste d’attente.',
    act: 'Décision 2026-02',
    eligible: true,
  });
  await submit(manager, decidingWords.confirm);
  await manager.reads(decidingWords.done, filled(decidingWords.decided, 39));
}

/** Reads the winners and the envelope as a visitor, from the home page, then the ledger itself. */
async function checkAwards(winners: Readonly<Record<number, bigint>>, committed: bigint): Promise<void> {
  const euros = (cents: bigint): string => formatAmount(cents, 'fr');
  const citizen = world.visitor();
  const funding = await citizen.follow(await citizen.get('/'), 'Les financements');
  const budget = await citizen.follow(funding, envelope);
  const figures = budget.root.querySelectorAll('.figure');
  const figure = figures.find((one) => one.querySelector('.figure-label')?.text === totalNames.committed.fr);
  assert.equal(
    figure?.querySelector('.figure-number')?.text.replace(/\s/g, ''),
    euros(committed).replace(/\s/g, ''),
  );
  const page = await citizen.follow(budget, call);
  const listed = page.rows(callWords.laureates).map((row) => row.cell(fundingWords.project).content);
  assert.deepEqual(listed.sort(), Object.keys(winners).map(Number).map(titleOf));
  for (const [number, cents] of Object.entries(winners))
    page
      .row(callWords.laureates, titleOf(Number(number)))
      .cell(totalNames.committed)
      .is(euros(cents));

  const id = String((await storedRow(world, 'funding.envelope'))['id']);
  const balances = (await balancesOn(world.ctx, [id], '2026-11-30'))(id);
  assert.deepEqual([balances.committed, balances.available], [committed, 9_000_000n - committed]);
}

test('40 applications, a pass mark and a pitch give 5 winners, and the waiting list replaces one who declines', async () => {
  world.at('2026-11-30T10:50:00Z');
  const manager = await street.passerBy({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });
  await openCall(manager);
  const founders = new Map<number, Visitor>();
  for (const number of range(1, 40)) founders.set(number, await apply(number));

  // Noon in Paris.
  world.at('2026-11-30T11:00:00Z');
  await firstRound(manager);
  await pitch(manager);
  await decide(manager);
  const staying = { 29: 1_500_055n, 30: 1_699_970n, 32: 1_679_968n, 33: 1_669_967n };
  await checkAwards({ ...staying, 31: 1_689_969n }, 8_239_929n);

  await decline(founders.get(31) ?? assert.fail(), 31);
  await checkAwards(staying, 6_549_960n);
  await replace(manager);
  await checkAwards({ ...staying, 34: 1_659_966n }, 8_209_926n);
  await openTab(manager, callPageWords.overview);
  await look(manager, '15-winners');

  const entries = await sqlOn<{ line: string }>(
    world,
    `select kind || ' ' || cents as line from funding.entry where tranche_id is not null`,
  );
  assert.deepEqual(
    entries.map((one) => one.line).sort(),
    [
      ...[1_500_055, 1_699_970, 1_689_969, 1_679_968, 1_669_967].map((cents) => `commitment ${cents}`),
      'decommitment 1689969',
      'commitment 1659966',
    ].sort(),
  );
  assert.equal((await verifyBooks(world.ctx)).intact, true);
  assert.deepEqual(await mailed(mailSubjects.awarded), range(29, 34).map(emailOf));
  assert.deepEqual(complaints, []);
});
