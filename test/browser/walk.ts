import assert from 'node:assert/strict';
import type { Browser, BrowserContext, BrowserContextOptions, Locator, Page } from 'playwright-core';
import type { Lang } from '#kit/base/i18n.ts';
import { exampleId } from '#kit/base/ids.ts';
import { SeenPage } from '../harness/visitor.ts';
import { containing, patternOf, type Wording } from '../harness/wording.ts';
import { untilDrawn } from './drawn.ts';
import { typingPlace } from './editor-steps.ts';
import { menuHolding } from './folded.ts';

/** A message is taken in the language of the page's address. */
type Name = Wording | RegExp;

/** Somebody in front of a window of their own: what they read, follow, press and type, by the words on the page. */
export interface Walker {
  readonly page: Page;
  /** Opens an address of the site, as a bookmark would. */
  opens(path: string): Promise<void>;
  /** Each of these words comes to be visible. */
  reads(...words: readonly Name[]): Promise<void>;
  heading(name: Name): Promise<void>;
  /** Opens the page's « ⋯ » menu or the section's tools first, when the link is in there. */
  follows(link: Name, within?: Locator): Promise<void>;
  presses(button: Name, within?: Locator): Promise<void>;
  /** Presses, and waits until the act is recorded. */
  sends(button: Name): Promise<void>;
  writes(label: Name, text: string, within?: Locator): Promise<void>;
  /** Writes in fields by their `name` attribute: a text, a choice's value, or whether to tick a lone box. */
  fills(answers: Readonly<Record<string, string | boolean>>, within?: Locator): Promise<void>;
  ticks(label: Name): Promise<void>;
  /** Opens what a « summary » folds. */
  unfolds(summary: Name, within?: Locator): Promise<void>;
  /** What the address behind a link answers to this person: the bytes, and what they are said to be. */
  fetches(link: Name): Promise<{ type: string; bytes: Buffer; text: string }>;
  /** A part of the page by its heading. */
  part(name: Name): Locator;
  find(role: Parameters<Page['getByRole']>[0], name: Name, within?: Locator): Locator;
  /** The page's markup as it is now, for the look-ups of stories. It does not wait, and its status is 0. */
  seen(): Promise<SeenPage>;
}

/** The windows of one journey: whoever walks gets their own. */
export type Street = ReturnType<typeof streetOf>;

function langOf(page: Page): Lang {
  return /^\/en(\/|$)/.test(new URL(page.url()).pathname) ? 'en' : 'fr';
}

/** A message may be followed by what pages add to a name: ", Cork", "(optional)" or a count. */
function nameOn(page: Page, name: Name): string | RegExp {
  if (typeof name === 'string' || name instanceof RegExp) return name;
  return new RegExp(`^\\s*${patternOf(name, langOf(page))}(\\s*[,(].*|\\s+\\d+)?\\s*$`);
}

function textOn(page: Page, text: Name): string | RegExp {
  return typeof text === 'string' || text instanceof RegExp ? text : containing(text, langOf(page));
}

function exactly(page: Page, name: Name): { name: string | RegExp; exact?: true } {
  return typeof name === 'string' ? { name, exact: true } : { name: nameOn(page, name) };
}

async function seenOn(page: Page): Promise<SeenPage> {
  const { pathname, search } = new URL(page.url());
  return new SeenPage(0, pathname + search, await page.content(), new Headers());
}

/** Adds the page's text to the error of a step that fails. */
async function explained<T>(page: Page, step: Promise<T>): Promise<T> {
  try {
    return await step;
  } catch (cause) {
    const seen = await seenOn(page).catch(() => null);
    if (!seen || !(cause instanceof Error)) throw cause;
    throw new Error(`${cause.message}\n${seen.path} says: ${seen.content.slice(0, 2000)}`, { cause });
  }
}

/** Windows on the running program. Everything a page's scripts complained of is in `complaints`. */
export function streetOf(browser: Browser, url: string, complaints: string[]) {
  const contextOf = (options: BrowserContextOptions): Promise<BrowserContext> =>
    browser.newContext({ baseURL: url, locale: 'fr-FR', viewport: { width: 1024, height: 900 }, ...options });
  const open = async (options: BrowserContextOptions = {}): Promise<Walker> => {
    const page = await (await contextOf(options)).newPage();
    page.setDefaultTimeout(20_000);
    page.on('pageerror', ({ message }) => complaints.push(`${page.url()}: ${message}`));
    return walker(page);
  };
  return {
    /** Somebody without an account, in a fresh window. */
    passerBy: open,
    /** Somebody of the example, who came in by « entrer comme ». */
    as: async (person: string, options: BrowserContextOptions = {}): Promise<Walker> => {
      const somebody = await open(options);
      await somebody.opens('/entrer-comme');
      const button = `Entrer comme ${person}`;
      await (await menuHolding(somebody.page, 'button', exactly(somebody.page, button)))?.click();
      await somebody.presses(button);
      await somebody.heading('Mon espace');
      return somebody;
    },
    /** A member of the assembly, at their seat. */
    atSeat: async (seat: number, options: BrowserContextOptions = {}): Promise<Walker> => {
      const member = await open(options);
      await member.opens('/entrer-comme');
      await member.writes('Numéro du siège', String(seat));
      await member.presses('Entrer comme ce membre');
      await member.heading('Mon espace');
      return member;
    },
    /** Somebody of the example without going through a page: for what is not the subject of a walk. */
    silently: async (mandate: string, options: BrowserContextOptions = {}): Promise<Walker> => {
      const somebody = await open(options);
      await somebody.page.context().request.post('/entrer-comme', {
        form: { mandate: exampleId(`mandate/${mandate}`) },
        headers: { origin: url },
      });
      return somebody;
    },
  };
}

/** A click ends before the form that a script sends: whoever goes on at once can overtake it, or cancel it. */
export async function send(page: Page, button: Name): Promise<void> {
  const sent = Promise.all([
    page.waitForResponse((answer) => answer.request().method() === 'POST' && answer.status() === 303),
    page.getByRole('button', exactly(page, button)).click(),
  ]);
  await explained(page, sent);
}

async function write(field: Locator, text: string): Promise<void> {
  await untilDrawn(field.page());
  if (await field.evaluate((one) => one.tagName === 'SELECT')) await field.selectOption(text);
  else await (await typingPlace(field)).fill(text);
}

async function answer(fields: Locator, value: string | boolean): Promise<void> {
  await untilDrawn(fields.page());
  if (typeof value === 'boolean') return fields.setChecked(value);
  const type = await fields.first().getAttribute('type');
  if (type !== 'radio' && type !== 'checkbox') return write(fields, value);
  return fields.and(fields.page().locator(`[value=${JSON.stringify(value)}]`)).check();
}

function walker(page: Page): Walker {
  const find: Walker['find'] = (role, name, within) => (within ?? page).getByRole(role, exactly(page, name));
  const step = <T>(work: Promise<T>): Promise<T> => explained(page, work);
  const shownLink = async (name: Name, within?: Locator): Promise<Locator> => {
    await (await step(menuHolding(page, 'link', exactly(page, name), within)))?.click();
    return find('link', name, within);
  };
  return {
    page,
    opens: async (path) => {
      const response = await page.goto(path);
      assert.ok(response?.ok(), `${path}: ${response?.status()}`);
    },
    reads: async (...words) => {
      for (const word of words)
        await step(page.getByText(textOn(page, word)).filter({ visible: true }).first().waitFor());
    },
    heading: (name) =>
      step(
        find('heading', name)
          .first()
          .waitFor()
          .then(() => untilDrawn(page)),
      ),
    follows: async (name, within) => step((await shownLink(name, within)).click()),
    presses: (name, within) => step(find('button', name, within).click()),
    sends: (name) => send(page, name),
    writes: (label, text, within) => step(write((within ?? page).getByLabel(nameOn(page, label)), text)),
    fills: async (answers, within) => {
      for (const [name, value] of Object.entries(answers))
        await step(answer((within ?? page).locator(`[name="${name}"]:not([type=hidden])`), value));
    },
    ticks: (label) => step(answer(page.getByLabel(nameOn(page, label)), true)),
    unfolds: async (summary, within) => {
      await untilDrawn(page);
      const summaries = (within ?? page).locator('summary');
      return step(
        summaries
          .filter({ hasText: textOn(page, summary), visible: true })
          .first()
          .click(),
      );
    },
    fetches: async (name) => {
      const address = await step((await shownLink(name)).getAttribute('href'));
      const response = await page.context().request.get(address ?? '');
      assert.ok(response.ok(), `${address}: ${response.status()}`);
      const bytes = await response.body();
      return { type: response.headers()['content-type'] ?? '', bytes, text: bytes.toString('utf8') };
    },
    part: (name) => find('region', name),
    find,
    seen: () => seenOn(page),
  };
}

/** The words of a part of the page, with every run of spaces (the narrow ones of French too) as one. */
export async function wordsOf(part: Locator): Promise<string> {
  return ((await part.textContent()) ?? '').replace(/\s+/g, ' ');
}

/** The bytes of a small true PDF of one empty page: its table of references says where each object begins. */
export function smallPdf(): Buffer {
  const objects = [
    '<< /Type /Catalog /Pages 2 0 R >>',
    '<< /Type /Pages /Kids [3 0 R] /Count 1 >>',
    '<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] >>',
  ];
  let text = '%PDF-1.4\n';
  const starts = objects.map((object, rank) => {
    const at = text.length;
    text += `${rank + 1} 0 obj\n${object}\nendobj\n`;
    return at;
  });
  const table = text.length;
  const lines = starts.map((at) => `${String(at).padStart(10, '0')} 00000 n \n`).join('');
  const head = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n${lines}`;
  return Buffer.from(
    `${text}${head}trailer\n<< /Size ${objects.length + 1} /Root 1 0 R >>\nstartxref\n${table}\n%%EOF\n`,
    'latin1',
  );
}
