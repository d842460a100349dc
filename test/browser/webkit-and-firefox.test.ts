// The main paths in the two other engines. What only prepares a page is sent without the browser.
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { storyPath } from '#app/example-story/rules.ts';
import { capitalised } from '#council/core/wording.rules.ts';
import { councilWords } from '#council/model/messages.ts';
import { sittingStates } from '#council/model/sitting-state.rules.ts';
import { deskWords } from '#council/sittings/desk.messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { editorWords } from '#kit/editor/messages.ts';
import { letterWords } from '#label/candidature/letters/messages.ts';
import { letterSigningWords } from '#label/candidature/letters/signing.messages.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { letters, rehearsal } from '../harness/letter-steps.ts';
import { until } from '../harness/local-servers.ts';
import type { Visitor } from '../harness/visitor.ts';
import { filled } from '../harness/wording.ts';
import { root } from '../kinds.ts';
import type { BrowserWindow } from './browser-window.ts';
import { launchFirefox, withoutFirefox } from './firefox.ts';
import { startApp } from './start-app.ts';
import { launchWebKit, withoutWebKit } from './webkit.ts';

const patienceSeconds = 60;

/** Somebody at the browser's window, who waits for what they are about to use. */
class User {
  readonly window: BrowserWindow;
  readonly url: string;

  constructor(window: BrowserWindow, url: string) {
    this.window = window;
    this.url = url;
  }

  opens(path: string): Promise<void> {
    return this.window.open(this.url + path);
  }

  async entersAs(mandate: string): Promise<void> {
    await this.opens('/healthz');
    const body = `new URLSearchParams({ mandate: '${exampleId(`mandate/${mandate}`)}' })`;
    await this.window.evaluate(`fetch('/entrer-comme', { method: 'POST', body: ${body} }).then(() => null)`);
  }

  async waitsFor(expression: string): Promise<void> {
    const isTrue = async (): Promise<boolean> => Boolean(await this.window.evaluate(expression));
    await until(expression, patienceSeconds, isTrue).catch(async (error: Error) => {
      const page = await this.window.evaluate('location.href + document.body.innerText');
      throw new Error(`${error.message}\n${page}`);
    });
  }

  /** Also brings it out from under the bars that stay on screen. */
  async sees(selector: string): Promise<void> {
    const found = `document.querySelector(${JSON.stringify(selector)})`;
    const isDrawn = `document.readyState === 'complete' && !document.documentElement.ariaBusy`;
    await this.waitsFor(`${isDrawn} && ${found} !== null`);
    // A new page moves the focus, and may scroll, in its first frames.
    await this.window.evaluate(
      'new Promise((end) => requestAnimationFrame(() => requestAnimationFrame(end)))',
    );
    await this.window.evaluate(`${found}.scrollIntoView({ block: 'center', behavior: 'instant' })`);
  }

  async clicks(selector: string): Promise<void> {
    await this.sees(selector);
    await this.window.click(selector);
  }

  async types(selector: string, text: string): Promise<void> {
    await this.clicks(selector);
    await this.window.type(selector, text);
  }

  async hasNoSidewaysScroll(): Promise<void> {
    const excess = 'document.documentElement.scrollWidth - document.documentElement.clientWidth';
    assert.equal(await this.window.evaluate(excess), 0, String(await this.window.evaluate('location.href')));
  }

  async colleague(mandate: string): Promise<Visitor> {
    const visitor = visitorAt(this.url);
    await visitor.post('/entrer-comme', { mandate: exampleId(`mandate/${mandate}`) });
    return visitor;
  }
}

async function insertPicture(user: User): Promise<void> {
  const question = `${rehearsal}/dossier/questions/entrepreneurs`;
  const field = 'html > input[type=file]';
  await user.entersAs('territory-lead');
  await user.opens(question);
  await user.types('#f-text-editor', 'Notre ville');
  // A driver cannot answer the system's file dialog, so it stays closed.
  await user.window.evaluate(
    `addEventListener('click', (event) => event.target.type === 'file' && event.preventDefault(), true)`,
  );
  await user.clicks(`.editor-tools [title="${editorWords.picture.fr}"]`);
  // Outside the page, WebKit would collect the field within a minute.
  await user.sees(field);
  await user.window.setFile(field, join(root, 'example/dossier-cover.jpg'));
  await user.waitsFor(`document.querySelector('.editor-embed img')?.naturalWidth`);
  assert.equal(await user.window.evaluate(`document.querySelectorAll('${field}').length`), 0);
  await user.types('.editor-embed input[type=text]', 'La halle');
  await user.hasNoSidewaysScroll();
  const lead = await user.colleague('territory-lead');
  await until('the saved draft', patienceSeconds, async () => {
    const stored = (await lead.get(question)).root.querySelector('#f-text')?.text ?? '';
    assert.match(stored, /Notre ville/);
    assert.match(stored, /!\[La halle\]\(image:.+\)/);
    return true;
  });
}

async function chooseLongOption(user: User): Promise<void> {
  await user.entersAs('territory-lead');
  await user.opens('/acteurs/nouveau');
  await user.sees('main select');
  await user.window.evaluate(
    `document.querySelector('main select').add(new Option('Un choix très long. '.repeat(20), '', true, true))`,
  );
  await user.hasNoSidewaysScroll();
}

async function signLetter(user: User): Promise<void> {
  const lead = await user.colleague('territory-lead');
  const invited = await lead.send((await lead.get(letters)).form(letterWords.invite), {
    structure: 'Voilerie du Cap (fictive)',
    email: 'soizic@exemple.invalid',
  });
  const link = invited.root.querySelector('.notice a')?.getAttribute('href') ?? assert.fail('no link');
  await user.opens(link);
  await user.types('#f-name', 'Soizic Fictive');
  await user.types('#f-capacity', 'Directrice');
  await user.types('#f-body', 'Nous soutenons cette candidature.');
  await user.hasNoSidewaysScroll();
  await user.clicks('button[value=preview]');
  await user.clicks('button[value=sign]');
  await user.sees('a[href$="/lettre.pdf"]');
  (await visitorAt(user.url).get(link)).shows(letterSigningWords.signedTitle, 'Soizic Fictive');
}

async function castBallot(user: User): Promise<void> {
  const sitting = '/conseil/seances/repetition';
  await user.entersAs('council-member-7');
  await user.opens(`${sitting}/ma-place`);
  const clerk = await user.colleague('council-secretariat');
  await clerk.submit(await clerk.get(`${sitting}/secretariat`), deskWords.everybodyArrives);
  const chair = await user.colleague('council-president');
  const open = capitalised(sittingStates.events.open.fr);
  for (const button of [open, filled(deskWords.open, 2), filled(deskWords.call_vote, 2)])
    await chair.submit(await chair.get(`${sitting}/bureau`), button);
  // The ballot comes to the open page by itself.
  await user.clicks('label[for=choice-for]');
  await user.hasNoSidewaysScroll();
  await user.clicks('form:has(#choice-for) button[type=submit]');
  await user.sees('.ballot-receipt');
  (await chair.get(sitting)).shows(filled(councilWords.received, 1, 124));
}

/** What the story asks for now: `end`, `form` and its key, or what its button sends. Null between two pages. */
function storyRequest(): string | null {
  if (document.querySelector('.story-bar [data-story-end]')) return 'end';
  const key = document.querySelector<HTMLElement>('[data-story-form]')?.dataset['storyForm'];
  if (key) return `form ${key}`;
  const form = document.querySelector<HTMLFormElement>('.story-bar form');
  const sent = form && new FormData(form);
  return sent && `${form.dataset['storyNext']} ${sent.get('step')} ${sent.getAll('open')}`;
}

function submit(user: User, field: string): Promise<void> {
  return user.clicks(`main form:has([name="${field}"]) button:not([type=button])`);
}

async function tickAndSubmit(user: User, field: string): Promise<void> {
  await user.clicks(`main [name="${field}"]`);
  await submit(user, field);
}

const storyForms: Readonly<Record<string, (user: User) => Promise<void>>> = {
  'form finding': (user) => user.clicks('[aria-labelledby=proposes] button'),
  async 'form dossier'(user) {
    await user.types('#f-text-editor', 'Camille Roux.');
    await user.clicks('main button[value=next]');
  },
  'form filing': (user) => tickAndSubmit(user, 'attests'),
  async 'form budget'(user) {
    const cell = `document.getElementById(document.querySelector('[data-story-jump]').hash.slice(1))`;
    await user.window.evaluate(
      `${cell}.value = '370 000', ${cell}.dispatchEvent(new Event('change', { bubbles: true }))`,
    );
    await user.clicks('.story-bar a.button');
  },
};

async function followStory(user: User): Promise<void> {
  const current = `(${storyRequest})()`;
  const met: string[] = [];
  await user.opens(storyPath);
  await user.clicks('[data-story-next] button');
  while (met.at(-1) !== 'end') {
    await user.waitsFor(`![null, ${JSON.stringify(met.at(-1) ?? null)}].includes(${current})`);
    const request = String(await user.window.evaluate(current));
    assert.ok(!met.includes(request), `the story came back to ${request} after ${met.join(', ')}`);
    met.push(request);
    await user.hasNoSidewaysScroll();
    if (request.startsWith('form ')) await (storyForms[request] ?? assert.fail(request))(user);
    else if (request !== 'end') await user.clicks('.story-bar form button');
  }
}

let firstStart: Promise<string> | undefined;

/** The story comes with the fictitious year, which the runner's prepared example lacks. */
async function installExample(): Promise<string> {
  const app = await startApp({ dataFolder: filesFolder(), env: { TOTEM_EXAMPLE_YEAR: 'true' } });
  await app.stop();
  return app.dataFolder;
}

async function playMainPaths(t: TestContext, launch: () => Promise<BrowserWindow>): Promise<void> {
  const dataFolder = filesFolder();
  firstStart ??= installExample();
  cpSync(await firstStart, dataFolder, { recursive: true });
  const app = await startApp({ dataFolder });
  t.after(app.stop);
  const window = await launch();
  const user = new User(window, app.url);
  try {
    await t.test('the editor takes a picture', () => insertPicture(user));
    await t.test('a long choice does not widen its page', () => chooseLongOption(user));
    await t.test('a supporter signs a letter', () => signLetter(user));
    await t.test('a member casts a ballot', () => castBallot(user));
    await t.test('the story is followed to its end', () => followStory(user));
  } finally {
    await window.close();
  }
}

test('the main paths work in WebKit', { skip: withoutWebKit }, (t) => playMainPaths(t, launchWebKit));

test('the main paths work in Firefox', { skip: withoutFirefox }, (t) => playMainPaths(t, launchFirefox));
