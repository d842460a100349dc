import { Agent, type IncomingMessage, request } from 'node:http';

export interface Received {
  readonly status: number;
  readonly headers: IncomingMessage['headers'];
  readonly body: Buffer;
  /** When the last byte came, on this process's monotonic clock, in ms. */
  readonly at: number;
}

/** One person's connections, kept open as a browser keeps them (six at most, one of them for the stream). `node:http` rather than `fetch`: it costs the client less. */
export class HttpLine {
  readonly #url: string;
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 5 });
  readonly #cookies = new Map<string, string>();

  constructor(url: string) {
    this.#url = url;
  }

  get(path: string, headers: Record<string, string> = {}): Promise<Received> {
    return this.#send('GET', path, headers, null);
  }

  post(
    path: string,
    fields: Readonly<Record<string, string>>,
    headers: Record<string, string> = {},
  ): Promise<Received> {
    const body = new URLSearchParams(fields).toString();
    const type = { 'content-type': 'application/x-www-form-urlencoded', origin: this.#url };
    return this.#send('POST', path, { ...headers, ...type }, body);
  }

  sendJson(method: string, path: string, value: unknown, headers: Record<string, string>): Promise<Received> {
    return this.#send(
      method,
      path,
      { ...headers, 'content-type': 'application/json' },
      JSON.stringify(value),
    );
  }

  /** Opens an event stream on a connection of its own, as EventSource does; answers how to leave. */
  listen(path: string, onData: (data: string) => void, onError: () => void): () => void {
    let open = true;
    const leave = (): void => {
      open = false;
      asked.destroy();
    };
    const fail = (): void => {
      if (!open) return;
      leave();
      onError();
    };
    let rest = '';
    const options = { agent: new Agent(), headers: this.#withCookie({}) };
    const asked = request(`${this.#url}${path}`, options, (response) => {
      response.on('error', fail).on('end', fail);
      if (response.statusCode !== 200) return fail();
      response.setEncoding('utf8').on('data', (chunk: string) => {
        const messages = (rest + chunk).split('\n\n');
        rest = messages.pop() ?? '';
        for (const message of messages) onData(message.slice('data: '.length));
      });
    });
    asked.on('error', fail).end();
    return leave;
  }

  close(): void {
    this.#agent.destroy();
  }

  #withCookie(headers: Record<string, string>): Record<string, string> {
    return this.#cookies.size === 0
      ? headers
      : { cookie: [...this.#cookies.values()].join('; '), ...headers };
  }

  #send(
    method: string,
    path: string,
    headers: Record<string, string>,
    body: string | null,
  ): Promise<Received> {
    return new Promise((resolve, reject) => {
      const asked = request(
        `${this.#url}${path}`,
        { method, agent: this.#agent, headers: this.#withCookie(headers) },
        (response) => {
          for (const cookie of response.headers['set-cookie'] ?? [])
            this.#cookies.set(cookie.split('=', 1).join(), cookie.split(';', 1).join());
          const parts: Buffer[] = [];
          response.on('data', (part: Buffer) => parts.push(part));
          response.on('error', reject);
          response.on('end', () =>
            resolve({
              status: response.statusCode ?? 0,
              headers: response.headers,
              body: Buffer.concat(parts),
              at: performance.now(),
            }),
          );
        },
      );
      asked.on('error', reject);
      asked.end(body ?? undefined);
    });
  }
}
