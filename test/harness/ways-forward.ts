// What a person can do next: the forms of the pages that they reach by links alone.
import assert from 'node:assert/strict';
import type { HTMLElement } from 'node-html-parser';
import { controls, documentOf, textOf, withRole } from './elements.ts';
import { type Answers, formOf, SeenForm } from './seen-form.ts';
import type { SeenPage, Visitor } from './visitor.ts';

export interface Search {
  /** The first page: the person's workspace unless said. */
  readonly from?: string;
  /** Which links to open, by their path and query. A narrow test keeps the search cheap. */
  readonly follows: (address: string) => boolean;
  /** How many links away from the first page; 3 unless said. */
  readonly depth?: number;
}

/** A button that posts a form and is not disabled. */
export interface WayForward {
  readonly page: SeenPage;
  readonly form: SeenForm;
  /** Where the form is sent, without its query. */
  readonly path: string;
  readonly button: string;
  /** The fields that a person can fill in. */
  readonly names: readonly string[];
}

/** The pages that links lead to, nearest first. Each is requested only when it is asked for. Fails on a server error. */
export async function* linkedPages(
  who: Pick<Visitor, 'get'>,
  { from = '/mon-espace', follows, depth = 3 }: Search,
): AsyncGenerator<SeenPage> {
  const distances = new Map([[from, 0]]);
  // A map's iterator also gives the entries that are added meanwhile.
  for (const [address, distance] of distances) {
    const page = await who.get(address);
    assert.ok(page.status < 500, `${address} answers ${page.status}`);
    if (page.status !== 200 || !page.headers.get('content-type')?.startsWith('text/html')) continue;
    yield page;
    if (distance === depth) continue;
    for (const link of linksOn(page))
      if (!distances.has(link) && follows(link)) distances.set(link, distance + 1);
  }
}

/** Every form that this person is offered on those pages. */
export async function waysForward(who: Visitor, search: Search): Promise<WayForward[]> {
  const ways: WayForward[] = [];
  for await (const page of linkedPages(who, search)) ways.push(...waysOn(page));
  return ways;
}

/** The nearest form that passes this test, or null. No page is requested after it. */
export async function findWayForward(
  who: Pick<Visitor, 'get'>,
  search: Search,
  isWanted: (way: WayForward) => boolean,
): Promise<WayForward | null> {
  for await (const page of linkedPages(who, search)) {
    const way = waysOn(page).find(isWanted);
    if (way) return way;
  }
  return null;
}

/** The forms of a page's main content, one for each button. */
export function waysOn(page: SeenPage): WayForward[] {
  const buttons = withRole(page.root.querySelector('main') ?? page.root, 'button');
  return buttons.filter(isEnabled).flatMap((button) => {
    const element = formOf(button);
    if (!element) return [];
    const form = new SeenForm(element, button, { lang: page.lang, path: page.path });
    const [path = ''] = (form.action || page.path).split(/[?#]/);
    return form.isPost ? [{ page, form, path, button: textOf(button), names: fieldNames(element) }] : [];
  });
}

/** Sends a form with those of these answers that it asks for. */
export function takeWay(who: Visitor, way: WayForward, answers: Answers = {}): Promise<SeenPage> {
  const asked = Object.entries(answers).filter(([name]) => way.names.includes(name));
  return who.send(way.form, Object.fromEntries(asked));
}

/** The addresses of this site that a page links to, without their fragments. */
export function linksOn(page: SeenPage): string[] {
  const base = new URL(page.path, 'http://localhost:3000');
  return withRole(page.root, 'link').flatMap((link) => {
    const url = new URL(link.getAttribute('href') ?? '', base);
    return url.origin === base.origin ? [url.pathname + url.search] : [];
  });
}

function isEnabled(button: HTMLElement): boolean {
  const isDisabled = button.hasAttribute('disabled') || button.getAttribute('aria-disabled') === 'true';
  return !isDisabled && button.getAttribute('type') !== 'button';
}

function fieldNames(form: HTMLElement): string[] {
  const fields = documentOf(form)
    .querySelectorAll(controls)
    .filter((one) => formOf(one) === form && one.getAttribute('type') !== 'hidden')
    .filter((one) => !one.hasAttribute('disabled'));
  return [...new Set(fields.flatMap((one) => one.getAttribute('name') ?? []))];
}
