import { setTimeout as sleep } from 'node:timers/promises';
import { type HTMLElement, parse } from 'node-html-parser';
import type { Lang } from '#kit/base/i18n.ts';
import { isFile } from '#kit/jobs/kept-answer.ts';
import { type Messages, refusalsIn } from './refusals.ts';
import type { Answers, SeenForm } from './seen-form.ts';
import { type PageFacts, Searchable } from './seen-part.ts';
import { withVersion } from './versions.ts';
import type { Wording } from './wording.ts';

/** Refused forms, which come back with their page or ask for a passkey. */
const refusedFormStatuses = [400, 409, 422, 428];

/**
 * What a person sees after a request: the page at the end of the redirects. An error page cannot be read until the test has looked at
 * its status, since it lacks every text that a test may look for.
 */
export class SeenPage extends Searchable {
  readonly path: string;
  readonly headers: Headers;
  readonly #status: number;
  readonly #body: string;
  #isReadable: boolean;
  #root: HTMLElement | undefined;
  #text: string | undefined;

  constructor(status: number, path: string, body: string, headers: Headers) {
    super();
    this.#status = status;
    this.#isReadable = status < 400 || refusedFormStatuses.includes(status);
    this.path = path;
    this.#body = body;
    this.headers = headers;
  }

  get status(): number {
    this.#isReadable = true;
    return this.#status;
  }

  /** Fails unless the status is one of these. */
  withStatus(...expected: readonly number[]): this {
    if (expected.includes(this.status)) return this;
    throw this.failure(`The status is not ${expected.join(' or ')}`);
  }

  get body(): string {
    if (this.#isReadable) return this.#body;
    throw new Error(
      `${this.path} answered ${this.#status}. If that is expected, assert its status before reading it.`,
    );
  }

  get root(): HTMLElement {
    this.#root ??= parse(this.body);
    return this.#root;
  }

  /** The text a person reads, spaces folded (non-breaking ones too). */
  get text(): string {
    if (this.#text !== undefined) return this.#text;
    for (const hidden of this.root.querySelectorAll('script,style')) hidden.remove();
    this.#text = decode(this.root.structuredText ?? '');
    return this.#text;
  }

  get lang(): Lang {
    return this.root.querySelector('html')?.getAttribute('lang') === 'en' ? 'en' : 'fr';
  }

  protected get facts(): PageFacts {
    return { lang: this.lang, path: this.path, status: this.#status };
  }

  /** The refused fields, each with its key in `messages` or in `fieldRefusals`. Fails if nothing was refused. */
  refusals(messages: Messages = {}): Record<string, string> {
    const refusals = refusalsIn(this.root, this.lang, messages);
    if (Object.keys(refusals).length === 0) throw this.failure('No form was refused');
    return refusals;
  }
}

/** What a browser sends when it will show the answer. */
export const browserHeaders = { 'sec-fetch-dest': 'document' };

type Fields = Readonly<Record<string, string>>;

export interface SentForm {
  readonly url: URL;
  readonly body: URLSearchParams | FormData;
  readonly cookie: string;
  /** The last page read, which is usually where the form was. */
  readonly page: string | null;
}

/** A browser without scripts: keeps cookies, follows redirects, posts forms as browsers do. */
export class Visitor {
  readonly #app: (request: Request) => Promise<Response>;
  #lastPage: string | null = null;
  readonly #cookies = new Map<string, string>();

  /** Called with each form before it is sent. */
  beforeSending: ((form: SentForm) => Promise<void>) | null = null;

  constructor(app: (request: Request) => Promise<Response>) {
    this.#app = app;
  }

  /** For a real browser that takes over this session. */
  get cookies(): { name: string; value: string }[] {
    return [...this.#cookies].map(([name, value]) => ({ name, value }));
  }

  get(path: string): Promise<SeenPage> {
    return this.#go('GET', path);
  }

  post(path: string, fields: Fields): Promise<SeenPage> {
    return this.#go('POST', path, new URLSearchParams(fields));
  }

  /** Sends a form found on a page, its fields named by their labels. */
  submit(page: SeenPage, button: Wording, byLabel: Fields = {}): Promise<SeenPage> {
    const form = page.form(button);
    const fields = { ...form.fields };
    for (const [label, value] of Object.entries(byLabel)) fields[form.named(label)] = value;
    return this.post(form.action || page.path, fields);
  }

  /** Sends a form as a browser would, with these answers by field name. */
  async send(form: SeenForm, answers: Answers = {}): Promise<SeenPage> {
    const body = form.bodyWith(answers);
    const address = form.action || form.page.path;
    if (form.isPost) return this.#go('POST', address, body);
    return this.get(`${address.split(/[?#]/)[0]}?${body}`);
  }

  /** Opens the link with this name. */
  async follow(within: Searchable, link: Wording): Promise<SeenPage> {
    return this.get(within.link(link));
  }

  /** Sends these fields once, and no others. */
  async postExactly(path: string, fields: Fields): Promise<SeenPage> {
    const response = await this.#request(path, { method: 'POST', body: new URLSearchParams(fields) });
    return new SeenPage(response.status, path, await response.text(), response.headers);
  }

  /** Any request at all, redirects not followed. A form refused for lacking its version is sent again with it. */
  async raw(path: string, init: RequestInit = {}): Promise<Response> {
    const response = await this.#request(path, init);
    const { body } = init;
    if (response.status !== 409 || !(body instanceof URLSearchParams || body instanceof FormData))
      return response;
    const again = withVersion(body, await response.clone().text());
    return again ? this.#request(path, { ...init, body: again }) : response;
  }

  async #request(path: string, init: RequestInit): Promise<Response> {
    const headers = new Headers(init.headers);
    if (this.#cookies.size > 0) {
      headers.set('cookie', [...this.#cookies].map(([key, value]) => `${key}=${value}`).join('; '));
    }
    const url = new URL(path, 'http://localhost:3000');
    const { body } = init;
    // Kept forms are in memory, where no rollback would undo what a replay does to them.
    const replayCookie = (headers.get('cookie') ?? '').replace(/totem_typed=[^;]*(; )?/, '');
    if (this.beforeSending && (body instanceof URLSearchParams || body instanceof FormData))
      await this.beforeSending({ url, body, cookie: replayCookie, page: this.#lastPage });
    const response = await this.#app(new Request(url, { ...init, headers }));
    if (!body && response.status === 200 && response.headers.get('content-type')?.startsWith('text/html'))
      this.#lastPage = path;
    for (const cookie of response.headers.getSetCookie()) {
      const [pair = ''] = cookie.split(';');
      const [key = '', value = ''] = pair.split('=');
      if (value === '') this.#cookies.delete(key);
      else this.#cookies.set(key, value);
    }
    return response;
  }

  /** Sends a request with a browser's headers, so that a long one becomes a job. Answers the page at its end. */
  navigate(path: string, body?: URLSearchParams | FormData): Promise<SeenPage> {
    return this.#go(body ? 'POST' : 'GET', path, body, browserHeaders);
  }

  /** The same for a file. Fails if the answer is a page. */
  async download(path: string, body?: URLSearchParams | FormData): Promise<Buffer> {
    const { response, at } = await this.#lastAnswer(body ? 'POST' : 'GET', path, body, browserHeaders);
    if (!isFile(response)) throw new Error(`${at} answered ${response.status}, and no file`);
    return Buffer.from(await response.arrayBuffer());
  }

  async #go(
    method: string,
    path: string,
    body?: URLSearchParams | FormData,
    headers = {},
  ): Promise<SeenPage> {
    const { response, at } = await this.#lastAnswer(method, path, body, headers);
    return new SeenPage(response.status, at, await response.text(), response.headers);
  }

  async #lastAnswer(
    method: string,
    path: string,
    body: URLSearchParams | FormData | undefined,
    headers: Fields,
  ): Promise<{ response: Response; at: string }> {
    let response = await this.raw(path, body ? { method, body, headers } : { method, headers });
    let at = path;
    for (let hop = 0; hop < 8 && [303, 307].includes(response.status); hop += 1) {
      at = response.headers.get('location') ?? '/';
      response = await this.raw(at, { headers });
      if (at.includes('/traitements/')) response = await this.#endOfJob(at, response);
    }
    return { response, at };
  }

  /** Loads a job's page again for as long as it asks, and then its file if it has one. */
  async #endOfJob(path: string, first: Response): Promise<Response> {
    let response = first;
    while (response.headers.has('refresh')) {
      await response.text();
      const file = response.headers.get('refresh')?.split('url=')[1];
      if (!file) await sleep(100);
      response = await this.raw(file ?? path);
    }
    return response;
  }
}

function decode(text: string): string {
  return decodeEntities(text)
    .replace(/\s{2,}|[^\S ]/g, ' ')
    .trim();
}

function decodeEntities(text: string): string {
  return text
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&quot;', '"')
    .replaceAll('&#39;', "'")
    .replaceAll('&amp;', '&');
}
