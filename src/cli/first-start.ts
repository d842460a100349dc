// The progress of a start on a new database, in the terminal and on the site's port. Any other start opens its port only when it
// is ready: a platform sends visitors to a new process as soon as that port opens.
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Settings } from '#app/settings.ts';
import { firstStartWords, type StartStep } from './first-start.messages.ts';
import { answerWhileStarting } from './first-start-page.tsx';
import type { Io } from './io.ts';

export class FirstStart {
  readonly #io: Pick<Io, 'lang' | 'err'>;
  #step: StartStep | null = null;
  #stepBegan = 0;
  #server: Promise<Server | null> = Promise.resolve(null);

  constructor(io: Pick<Io, 'lang' | 'err'>) {
    this.#io = io;
  }

  /** The database is new. Until this is called, the other methods do nothing. */
  begin(address: Pick<Settings, 'port' | 'host'> | null): void {
    if (this.#step !== null) return;
    this.#step = 'database';
    this.#stepBegan = performance.now();
    if (address) this.#server = this.#listen(address);
  }

  /** Prints how long the step before it took. */
  next(step: StartStep): void {
    if (this.#step === null) return;
    const { lang, err } = this.#io;
    const now = performance.now();
    const seconds = ((now - this.#stepBegan) / 1000).toLocaleString(lang, { maximumFractionDigits: 1 });
    err(firstStartWords.took[lang](firstStartWords[this.#step][lang], seconds));
    if (step === 'year') err(`${firstStartWords.year[lang]}…`);
    this.#step = step;
    this.#stepBegan = now;
  }

  /** The server that shows the waiting page, which the site takes over with its connections. */
  server(): Promise<Server | null> {
    return this.#server;
  }

  async #listen({ port, host }: Pick<Settings, 'port' | 'host'>): Promise<Server | null> {
    const server = createServer((request, response) =>
      answerWhileStarting(request, response, this.#step ?? 'database'),
    );
    try {
      await once(server.listen(port, host), 'listening');
    } catch {
      // The site tries this port again, and reports the error.
      return null;
    }
    // Not as an address: programs take the first one printed to mean that the site is ready.
    this.#io.err(firstStartWords.port[this.#io.lang]((server.address() as AddressInfo).port));
    return server;
  }
}
