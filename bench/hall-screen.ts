import { gunzipSync } from 'node:zlib';
import { pauseMs, retryMs } from '#kit/live/pace.ts';
import { createSharedStream } from '#kit/live/shared-stream.ts';
import type { HttpLine, Received } from './http-line.ts';

/**
 * One open screen as a browser keeps it, at the pace of `kit/live/live-page.island.ts`: it follows the stream of its page and, when it is behind, takes the page that
 * came in the stream or fetches it with the validator of the one it holds. What came is kept, with its moment, to be read after the measure.
 */
export class HallScreen {
  readonly line: HttpLine;
  readonly path: string;
  readonly pages: { readonly at: number; readonly received: Received }[] = [];
  /** How many times the stream or a refresh failed. */
  failures = 0;
  #heard = -1;
  #drawn = -1;
  #soon: NodeJS.Timeout | null = null;
  #fetching: 'no' | 'yes' = 'no';
  #fetched = Number.NEGATIVE_INFINITY;
  #leave = () => {};
  #held: Received | null = null;
  #pushed: { readonly version: number | null; readonly page: string } | null = null;

  constructor(line: HttpLine, path: string) {
    this.line = line;
    this.path = path;
  }

  async open(): Promise<void> {
    const page = await this.line.get(this.path, { 'accept-encoding': 'gzip' });
    if (page.status !== 200) throw new Error(`${this.path} answered ${page.status}`);
    this.#held = page;
    const text = textOf(page);
    const subject = /data-live="([^"]+)"/.exec(text)?.[1];
    if (!subject) throw new Error(`${this.path} follows nothing`);
    this.#drawn = Number(/data-live-version="(\d+)"/.exec(text)?.[1]);
    this.#heard = this.#drawn;
    const watch = createSharedStream((address, onData, onError) =>
      this.line.listen(address, onData, onError),
    );
    await new Promise<void>((resolve) => {
      const path = text.includes('data-live-public') ? this.path : undefined;
      this.#leave = watch({ subject, path }, (version, pushed) => {
        if (pushed) this.#pushed = { version, page: pushed.page };
        this.#hear(version);
        resolve();
      });
    });
  }

  /** False from a failure until the page has been fetched again: a browser would say that the connection is lost. */
  isCurrent(): boolean {
    return this.#drawn !== -1;
  }

  text(): string {
    return this.#held ? textOf(this.#held) : '';
  }

  isQuiet(): boolean {
    return (
      this.#soon === null && this.#fetching === 'no' && this.#heard === this.#drawn && this.#heard !== -1
    );
  }

  leave(): void {
    if (this.#soon) clearTimeout(this.#soon);
    this.#heard = -1;
    this.#leave();
    this.line.close();
  }

  /** When this sentence first stood on the screen, of the pages received since `pages` was last emptied; null if never. */
  firstSaid(sentence: string): number | null {
    return this.pages.find((one) => textOf(one.received).includes(sentence))?.at ?? null;
  }

  #hear(version: number | null): void {
    this.#heard = version ?? -1;
    if (version === null) {
      this.failures += 1;
      this.#drawn = -1;
    }
    this.#catchUp();
  }

  #catchUp(pause: number = pauseMs(performance.now() - this.#fetched)): void {
    if (this.#soon || this.#fetching === 'yes' || this.#heard === -1 || this.#heard === this.#drawn) return;
    this.#soon = setTimeout(() => {
      this.#soon = null;
      this.#fetched = performance.now();
      this.#fetch();
    }, pause);
  }

  /** The page that came in the stream with the last version, if one did. */
  #takePushed(): Received | null {
    const pushed = this.#pushed;
    this.#pushed = null;
    if (pushed?.version !== this.#heard) return null;
    const body = Buffer.from(pushed.page, 'base64');
    return { status: 200, headers: { 'content-encoding': 'gzip' }, body, at: performance.now() };
  }

  async #fetch(): Promise<void> {
    this.#fetching = 'yes';
    const asked = this.#heard;
    const failures = this.failures;
    const etag = this.#held?.headers.etag;
    const page =
      this.#takePushed() ??
      (await this.line
        .get(this.path, { 'accept-encoding': 'gzip', ...(etag ? { 'if-none-match': etag } : {}) })
        .catch(() => null));
    this.#fetching = 'no';
    if (page?.status === 200) {
      this.#held = page;
      this.pages.push({ at: page.at, received: page });
    } else if (page?.status !== 304) this.failures += 1;
    const failed = this.failures > failures;
    this.#drawn = failed ? -1 : asked;
    this.#catchUp(failed ? retryMs : undefined);
  }
}

/** The page as a person reads it, unbreakable spaces folded. */
export function textOf(page: Received): string {
  const bytes = page.headers['content-encoding'] === 'gzip' ? gunzipSync(page.body) : page.body;
  return bytes.toString('utf8').replace(/[\u00a0\u202f]/g, ' ');
}
