// On the example as a first start loads it, each role does what its card suggests: alone, by links, in three submissions at most.
// The example's story is played here too, which saves loading that example again.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { APIResponse, Locator } from 'playwright-core';
import { loadExampleYear } from '#app/example-year/example.ts';
import type { Role } from '#kit/context/viewer.ts';
import { peopleWords } from '#people/core/messages.ts';
import { demoWords, suggestions } from '#people/sign-in/demo.messages.ts';
import { type ExampleRole, exampleRoles } from '../harness/readers.ts';
import { lastEntries, lastEntry } from '../harness/stored.ts';
import { axeViolations, closeWindows, launchChromium } from './chromium.ts';
import {
  fillStoryForm,
  openNextAction,
  seeOpening,
  seeResult,
  seeSequel,
  storyButtons,
} from './example-story-steps.ts';
import { startWorld } from './start-world.ts';
import { streetOf, type Walker } from './walk.ts';

const world = await startWorld('2027-03-09T09:00:00Z');
await loadExampleYear(world.ctx);
const browser = await launchChromium();
after(() => browser.close().then(world.stop));
const complaints: string[] = [];
const street = streetOf(browser, world.url, complaints);
const text = 'Texte d’essai.';

/** Opens the first link whose address ends with this text, or with `*` contains it. */
async function follow(who: Walker, end: string, match: '$' | '*' = '$'): Promise<void> {
  await who.opens((await who.page.locator(`a[href${match}="${end}"]`).first().getAttribute('href')) ?? '');
}

function formOf(who: Walker, action: string): Locator {
  return who.page.locator(`main form[method=post][action*="${action}"]`).first();
}

async function unfold(element: Locator): Promise<void> {
  const folds = element.locator('xpath=ancestor::details[not(@open)]/summary');
  while ((await folds.count()) > 0) await folds.first().click();
}

/** Presses the form's first button, unless another is given, and opens the page that it leads to. */
async function submit(
  who: Walker,
  form: Locator,
  answers: Readonly<Record<string, string | boolean>> = {},
  button = form.locator('button:not([type=button])').first(),
): Promise<void> {
  await unfold(button);
  await who.fills(answers, form);
  const [answer] = await Promise.all([
    who.page.waitForResponse((one) => one.request().method() === 'POST'),
    button.click(),
  ]);
  assert.equal(answer.status(), 303, answer.url());
  await who.opens(answer.headers()['location']?.split('#')[0] ?? '');
}

interface Card {
  /** What the journal must then hold, under this role. */
  readonly events: readonly string[];
  play(who: Walker): Promise<void>;
}

const cards: Readonly<Record<ExampleRole, Card>> = {
  territory_lead: {
    events: ['follow_ups.changed', 'survey.answers_accepted'],
    async play(who) {
      await submit(who, formOf(who, '/rappels'));
      await follow(who, 'origine=enquetes', '*');
      await who.opens(
        (await who.page
          .locator('main tr', { hasText: 'Nivosphère' })
          .locator('a')
          .first()
          .getAttribute('href')) ?? '',
      );
      await submit(who, formOf(who, '/'));
    },
  },
  territory_editor: {
    events: ['actors.changed'],
    async play(who) {
      await who.follows(demoWords.begin);
      await who.page.locator('.ag-row[row-index="0"] [col-id^="name"]').dblclick();
      await who.page.locator('.ag-cell-inline-editing input').fill('Essai (fictif)');
      await Promise.all([
        who.page.waitForResponse((one) => one.request().method() === 'POST'),
        who.page.keyboard.press('Enter'),
      ]);
    },
  },
  company_manager: {
    events: ['introduction.answered', 'needs.changed'],
    async play(who) {
      await follow(who, '/mises-en-relation#', '*');
      await submit(who, formOf(who, '/mises-en-relation'));
      await follow(who, '/besoins');
      await submit(who, formOf(who, '/besoins'), { investors: true, investorsAudience: 'public' });
    },
  },
  company_member: {
    events: [],
    async play(who) {
      for (const path of ['/page', '/historique', '/mon-entreprise', '/prix-de-l-export-fictif'])
        await follow(who, path);
    },
  },
  council_secretariat: {
    events: ['presence.noted', 'proxy.given'],
    async play(who) {
      await follow(who, '/repetition/secretariat');
      await submit(who, who.page.locator('form:has([name=first])'), { first: '119', last: '119' });
      await follow(who, '/pouvoirs');
      await submit(who, formOf(who, '/pouvoirs'), { grantor: '124', holder: '3', writtenOn: '2027-03-08' });
    },
  },
  council_president: {
    events: ['sitting.opened', 'vote.opened'],
    async play(who) {
      await follow(who, '/repetition/bureau');
      for (const step of ['/repetition/ouverture', '/points/1/ouverture', '/points/1/scrutin'])
        await submit(who, formOf(who, step));
    },
  },
  council_member: {
    events: ['ballot.cast'],
    async play(who) {
      await follow(who, '/repetition-2/ma-place');
      await formOf(who, '/bulletin').locator('label').first().click();
      await submit(who, formOf(who, '/bulletin'));
    },
  },
  programme_office: {
    events: ['completeness.accepted'],
    async play(who) {
      await follow(who, '/completude');
      await submit(who, formOf(who, '/acceptation'), { contact: 'Chargé de mission 1 (fictif)' });
      await who.page.locator('.shell-foot form:has([name=vers]) button').click();
      await who.page.locator('.site-header').waitFor();
      await follow(who, '/reseau');
      await who.reads('Grenoble (fictif)');
    },
  },
  expert: {
    events: ['review.given'],
    async play(who) {
      await who.page.locator('.task-link').click();
      const form = formOf(who, '/expertise/');
      for (const key of ['C1', 'C2', 'C3', 'C4', 'C5']) {
        await form.locator(`[name=score-${key}]`).nth(3).check();
        await who.fills({ [`reason-${key}`]: text });
      }
      await submit(who, form, { 'reason-whole': text }, form.getByRole('button').last());
    },
  },
  deciding_authority: {
    events: ['decision.taken'],
    async play(who) {
      await follow(who, '/decisions/monts-clairs-repetition');
      await submit(who, formOf(who, '/reponse'));
    },
  },
  beneficiary: {
    events: ['report.filed'],
    async play(who) {
      await follow(who, '/rapport');
      await submit(who, formOf(who, '/rapport'), { said: text });
    },
  },
  fund_manager: {
    events: ['application.examined'],
    async play(who) {
      await follow(who, '/proposition');
      await submit(who, formOf(who, '/proposition'), {
        stake: '20',
        seat: text,
        met0: true,
        met1: true,
        'tranche-1-amount': '300 000',
        'tranche-1-day': '2027-06-01',
        'tranche-1-condition': text,
        finalReportOn: '2028-06-01',
      });
    },
  },
  operator: {
    events: ['order.approved'],
    async play(who) {
      await follow(who, '/approbation');
      await submit(who, formOf(who, '/approbation'));
      await follow(who, '/financements');
      await follow(who, '/enveloppes/attractivite-repetition');
    },
  },
  auditor: {
    events: [],
    async play(who) {
      await who.follows(demoWords.begin);
      await follow(who, 'onglet=decision');
      await who.reads(/Décision d’essai/);
      await follow(who, 'onglet=rapports');
      await who.reads(/piece-fictive/);
    },
  },
  administrator: {
    events: ['mandate.granted'],
    async play(who) {
      await follow(who, '/mandats/nouveau');
      await who.page.locator('[name$="-expert"]').first().check();
      await submit(who, formOf(who, '/mandats'), { name: 'Essai (fictif)', email: 'essai@exemple.invalid' });
      await follow(who, '/boite-locale');
      await who.reads(/essai@exemple.invalid/);
    },
  },
};

async function eventsOf(role: Role): Promise<string[]> {
  const entries = await lastEntries(world, 12);
  return entries.filter((one) => one.role === role).map((one) => one.event);
}

for (const role of exampleRoles)
  test(`the card of ${role} is done within three submissions`, async (t) => {
    t.after(() => closeWindows(browser));
    const who = await street.passerBy({ viewport: { width: 1440, height: 900 } });
    await who.opens('/entrer-comme');
    const card = who.page.locator('.card', { hasText: suggestions[role].fr });
    await submit(who, card.locator('form').first(), role === 'council_member' ? { seat: '7' } : {});
    (await who.seen()).shows(suggestions[role]).lacks(peopleWords.noTask);
    const posts: string[] = [];
    who.page.on('request', (one) => one.method() === 'POST' && posts.push(one.url()));
    await cards[role].play(who);
    assert.ok(posts.length <= 3, posts.join('\n'));
    const events = await eventsOf(role);
    assert.deepEqual(
      cards[role].events.filter((one) => !events.includes(one)),
      [],
    );
    assert.deepEqual(complaints.splice(0), []);
  });

/** An announcement is removed after three seconds, which a busy host can miss. Runs in the page. */
function recordAnnouncements(): string[] {
  const said: string[] = [];
  new MutationObserver(() =>
    said.push(document.querySelector('body > [aria-live]')?.textContent ?? ''),
  ).observe(document, { subtree: true, childList: true });
  return said;
}

test('the story is played from the home page on a phone: in order, out of order and twice', async (t) => {
  t.after(() => closeWindows(browser));
  const who = await street.passerBy({ viewport: { width: 390, height: 844 } });
  const { page } = who;
  page.setDefaultTimeout(90_000);
  const post = (step: string): Promise<APIResponse> =>
    page.request.post('/parcours', { form: { step }, headers: { origin: world.url }, maxRedirects: 0 });
  await who.opens('/');
  await page.locator('[data-story-link]').click();
  for (const [index, key] of storyButtons.entries()) {
    const later = storyButtons[index + 1];
    if (later) assert.equal((await post(later)).status(), 409, `${later} before ${key}`);
    await seeOpening(who, key);
    const said = key === 'dossier' ? await page.evaluateHandle(recordAnnouncements) : null;
    await openNextAction(who, key);
    if (said) {
      await page.locator('#f-text-editor').waitFor();
      const instruction = (await page.locator('[data-story-form] strong').textContent()) ?? '';
      await page.waitForFunction(([all, text]) => all.some((one) => one.includes(text)), [
        said,
        instruction,
      ] as const);
    }
    if (key === 'filing') {
      assert.deepEqual(await axeViolations(page), []);
      // The visitor leaves, and comes back to the same form.
      const form = page.url();
      await page.context().clearCookies();
      await who.opens('/parcours');
      assert.deepEqual(await axeViolations(page), []);
      await openNextAction(who, key);
      assert.equal(page.url(), form);
    }
    const fill = fillStoryForm[key];
    if (fill) {
      await page.locator('[data-story-jump]').click();
      await page.locator(':target:focus').waitFor();
      await page.waitForFunction(() => {
        const box = document.querySelector(':target')?.getBoundingClientRect();
        return box && box.height > 0 && box.bottom > 0 && box.top < innerHeight;
      });
      await fill(who);
    }
    await seeResult(who, key);
    const bar = await page.locator('.story-bar').boundingBox();
    assert.ok(bar && bar.height < 844 / 5, `the bar after ${key} is ${bar?.height} px high`);
    await seeSequel(who, key);
    const last = await lastEntry(world);
    assert.equal((await post(key === 'score' ? 'decision' : key)).status(), 303);
    assert.deepEqual(await lastEntry(world), last, `${key} a second time`);
  }
  await page.locator('.story-bar [data-story-end]').waitFor();
  // The score is read in another role, so its second post signs in, and writes nothing else.
  const lastWrite = async () =>
    (await lastEntries(world, 10)).findLast(({ event }) => event !== 'session.opened');
  const before = await lastWrite();
  assert.ok(before);
  assert.equal((await post('score')).status(), 303);
  assert.deepEqual(await lastWrite(), before);
  assert.deepEqual(complaints.splice(0), []);
});

test('a French page offers English to an English browser, until its reader chooses', async () => {
  const english = await street.passerBy({ locale: 'en-GB' });
  const offer = english.page.locator('.language-offer a');
  await english.opens('/acteurs?kind=startup');
  assert.deepEqual(await axeViolations(english.page), []);
  await offer.click();
  await english.page.waitForURL(/\/en\/acteurs\?kind=startup$/);
  await english.page.locator('.lang-switch [hreflang=fr]:not([aria-current])').click();
  await english.page.locator('.lang-switch [hreflang=fr][aria-current]').waitFor({ state: 'attached' });
  await offer.waitFor({ state: 'detached' });
  const french = await street.passerBy();
  await french.opens('/');
  assert.equal(await french.page.locator('.language-offer').count(), 0);
});
