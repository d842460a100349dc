import assert from 'node:assert/strict';
import { type HTMLElement, parse } from 'node-html-parser';
import { frameWords } from '#kit/http/messages.ts';
import { sections } from '#kit/http/workspace-sections.ts';

type Name = string | RegExp;
export interface Upload {
  readonly name: string;
  readonly type: string;
  readonly bytes: Uint8Array;
}
/** Text to type, the text of an option or of a group's radio button, true or false for a box, or a file. */
export type Answer = Name | boolean | Upload;
export type Entry = readonly [control: HTMLElement, value: string | boolean | Upload];

/** A browser window: Chromium, or plain requests to the application. Elements come from the last `read()`. */
export interface Window {
  open(address: string): Promise<void>;
  click(link: HTMLElement): Promise<void>;
  send(form: HTMLElement, button: HTMLElement, entries: readonly Entry[]): Promise<void>;
  read(): Promise<{ status: number; path: string; html: string }>;
  /** A request with this window's session, redirects not followed. */
  fetch(path: string): Promise<Response>;
}

/** What the steps of the journey share. */
export interface Journey {
  /** This person's window, opened on first use. */
  user(name: string): Promise<User>;
  /** The link that the first start printed. */
  setupLink(): Promise<string>;
  /** The link that `totem sign-in-link` prints. */
  signInLink(email: string): Promise<string>;
  /** The server's civil day, `days` from now, as YYYY-MM-DD. */
  day(days?: number): string;
  /** Moves the server's clock forward. */
  waitDays(days: number): Promise<void>;
  /** One line per form sent. */
  readonly submissions: string[];
}

const plain = (text: string) => text.replace(/\s+/g, ' ').trim();
const textOf = (element: HTMLElement) => plain(element.text);

/** Elements with exactly this text, or else those whose text starts with it. */
function named(elements: HTMLElement[], name: Name): HTMLElement[] {
  if (typeof name !== 'string') return elements.filter((one) => name.test(textOf(one)));
  const exact = elements.filter((one) => textOf(one) === plain(name));
  return exact.length > 0 ? exact : elements.filter((one) => textOf(one).startsWith(plain(name)));
}

/** Of several elements, the one closest to this text. */
function nearest(elements: HTMLElement[], near?: string): HTMLElement | undefined {
  if (near === undefined) return elements[0];
  const distance = (one: HTMLElement | null): number => {
    if (!one) return Infinity;
    return textOf(one).includes(near) ? one.text.length : distance(one.parentNode);
  };
  return elements.filter((one) => distance(one) < Infinity).sort((a, b) => distance(a) - distance(b))[0];
}

/** A person who uses the site by the text of its links, labels and buttons, and never types an address. */
export class User {
  readonly name: string;
  readonly window: Window;
  readonly #submissions: string[];
  root = parse('');
  status = 0;
  path = '';

  constructor(name: string, window: Window, submissions: string[]) {
    this.name = name;
    this.window = window;
    this.#submissions = submissions;
  }

  get text(): string {
    return plain(this.root.querySelector('body')?.structuredText ?? '');
  }

  /** Opens the home page, or a link that was handed to this person. */
  async open(link: string): Promise<void> {
    await this.window.open(link);
    await this.#read(200);
  }

  /** Follows these links in turn. */
  async follow(...links: Name[]): Promise<void> {
    for (const link of links) await this.followNear(link);
  }

  /** Opens an entry of the workspace's side menu, then one of its tabs. */
  async goTo(entry: string, ...tabs: string[]): Promise<void> {
    if (!this.root.querySelector('.shell-menu')) await this.follow('Mon espace');
    await this.#followIn('.shell-menu', entry);
    for (const tab of tabs) await this.#followIn(':is(.shell-tabs, .tab-pages)', tab);
  }

  async #followIn(part: string, name: string): Promise<void> {
    const links = this.root.querySelectorAll(`${part} a`);
    await this.window.click(named(links, name)[0] ?? this.#missing(`link ${name}`, links));
    await this.#read(200);
  }

  async followNear(name: Name, near?: string, status = 200): Promise<void> {
    const links = this.root.querySelectorAll('a[href]');
    const matching = this.#linksNamed(name);
    // Working pages have no footer: the site's own links are on its home page.
    if (matching.length === 0 && this.root.querySelector('.shell-foot')) {
      const from = this.path;
      const prefix = from.startsWith('/en/') ? '/en' : '';
      const home = this.root.querySelector('.shell-foot [name=vers]')?.getAttribute('value');
      await this.open(prefix + (prefix && home === '/' ? '' : home));
      matching.push(...named(this.root.querySelectorAll('.site-header a, .site-footer a'), name));
      // The public menu leaves out an empty page, which the workspace's « Site » has.
      if (matching.length === 0) {
        await this.open(`${prefix}/mon-espace`);
        await this.#followIn('.shell-menu', sections.site.label[prefix ? 'en' : 'fr']);
        matching.push(...named(this.root.querySelectorAll('.shell-tabs a'), name));
      }
      if (matching.length === 0) this.#missing(`link ${name}`, links, from);
    }
    await this.window.click(nearest(matching, near) ?? this.#missing(`link ${name}`, links));
    await this.#read(status);
  }

  /** A link of the page comes before one of the same name in the menus or the tabs. */
  #linksNamed(name: Name): HTMLElement[] {
    const inMenu = (one: HTMLElement) => Number(Boolean(one.closest('.shell-header, .shell-tabs')));
    const matching = named(this.root.querySelectorAll('a[href]'), name).sort((a, b) => inMenu(a) - inMenu(b));
    // From inside the workspace, its first page is the menu's first entry.
    if (name === frameWords.workspace.fr || name === frameWords.workspace.en)
      matching.push(...this.root.querySelectorAll('.shell-menu a').slice(0, 1));
    return matching;
  }

  /** Fills a form by its labels and presses its button. A key may be `Legend > Label`. */
  async submit(
    name: Name,
    answers: Record<string, Answer> = {},
    options: { near?: string; status?: number } = {},
  ): Promise<void> {
    const buttons = this.root.querySelectorAll('form button');
    const button = nearest(named(buttons, name), options.near) ?? this.#missing(`button ${name}`, buttons);
    const form = button.closest('form') as HTMLElement;
    const entries = Object.entries(answers).map(([label, answer]) => this.#entry(form, label, answer));
    this.#submissions.push(`${this.name}: ${textOf(button)} (${form.getAttribute('action') ?? this.path})`);
    await this.window.send(form, button, entries);
    await this.#read(options.status ?? 200);
  }

  sees(...texts: Name[]): void {
    for (const text of texts) {
      const seen = typeof text === 'string' ? this.text.includes(plain(text)) : text.test(this.text);
      assert.ok(seen, `${this.name} does not see ${text} on ${this.path}: ${this.#main()}`);
    }
  }

  #entry(within: HTMLElement, key: string, answer: Answer): Entry {
    const [name = '', inner] = key.split(' > ');
    const labels = within.querySelectorAll(inner ? 'legend' : 'label,legend');
    const matches = named(labels, name);
    const label =
      matches.find((one) => one.tagName === 'LABEL') ?? matches[0] ?? this.#missing(`field ${name}`, labels);
    const group = label.parentNode as HTMLElement;
    if (inner) return this.#entry(group, inner, answer);
    if (label.tagName === 'LEGEND') {
      const choices = group.querySelectorAll('label');
      return [
        this.#control(named(choices, answer as Name)[0] ?? this.#missing(`choice ${answer}`, choices)),
        true,
      ];
    }
    const control = this.#control(label);
    if (control.tagName !== 'SELECT') return [control, answer as Entry[1]];
    const options = control.querySelectorAll('option');
    const option = named(options, answer as Name)[0] ?? this.#missing(`option ${answer}`, options);
    return [control, option.getAttribute('value') ?? option.text];
  }

  #control(label: HTMLElement): HTMLElement {
    // In a browser, a Markdown field's label names its editor.
    const id = label.getAttribute('for')?.replace(/-editor$/, '');
    const control = id
      ? label.closest('form')?.getElementById(id)
      : label.querySelector('input,select,textarea');
    return control ?? this.#missing(`control for ${textOf(label)}`, []);
  }

  async #read(expected: number): Promise<void> {
    const { status, path, html } = await this.window.read();
    Object.assign(this, { status, path, root: parse(html) });
    assert.equal(status, expected, `${this.name} got ${status} on ${path}: ${this.#main()}`);
  }

  #main(): string {
    return (this.root.querySelector('main') ?? this.root).structuredText.slice(0, 2500);
  }

  #missing(what: string, among: HTMLElement[], path = this.path): never {
    assert.fail(`${this.name} finds no ${what} on ${path}, only:\n${among.map(textOf).join('\n')}`);
  }
}
