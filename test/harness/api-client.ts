import assert from 'node:assert/strict';
import { createApp } from '#app/app.ts';
import { exampleId } from '#kit/base/ids.ts';
import { createToken } from '#people/tokens/actions.ts';
import type { TokenScope } from '#people/tokens/rules.ts';
import { sqlOn } from './other-file.ts';
import type { World } from './world.ts';

export interface ApiAnswer {
  readonly status: number;
  readonly headers: Headers;
  // biome-ignore lint/suspicious/noExplicitAny: tests read whatever JSON comes back.
  readonly body: any;
}

type Sent = Record<string, string>;

/** A program that calls /api/v1, with a token or without. */
export class ApiClient {
  readonly token: string | null;
  readonly #app: (request: Request) => Promise<Response>;

  constructor(world: Pick<World, 'parts'>, token: string | null = null) {
    this.#app = createApp(world.parts);
    this.token = token;
  }

  /** `path` is below /api/v1, or a whole address. A text is sent as it is, anything else as JSON. */
  async send(method: string, path: string, data?: unknown, headers: Sent = {}): Promise<ApiAnswer> {
    const response = await this.#app(
      new Request(path.startsWith('http') ? path : `http://localhost:3000/api/v1${path}`, {
        method,
        body: typeof data === 'string' ? data : JSON.stringify(data),
        headers: {
          ...(this.token !== null && { authorization: `Bearer ${this.token}` }),
          ...(data !== undefined && { 'content-type': 'application/json' }),
          ...headers,
        },
      }),
    );
    const { status } = response;
    const text = await response.text();
    const body = text === '' ? null : JSON.parse(text);
    if (status >= 400) {
      assert.equal(response.headers.get('content-type'), 'application/problem+json', `${method} ${path}`);
      assert.equal(body.status, status);
    }
    return { status, headers: response.headers, body };
  }

  get(path: string, headers?: Sent): Promise<ApiAnswer> {
    return this.send('GET', path, undefined, headers);
  }

  /** The body of an answer that must be a success. */
  async done(method: string, path: string, data?: unknown): Promise<ApiAnswer['body']> {
    const { status, body } = await this.send(method, path, data);
    assert.ok(status < 300, `${method} ${path}: ${JSON.stringify(body)}`);
    return body;
  }

  /** The items of every page. `between` runs after each page. */
  async all(path: string, between = async () => {}): Promise<ApiAnswer['body'][]> {
    const items = [];
    for (let next: string | null = path; next !== null; await between()) {
      const page: ApiAnswer['body'] = await this.done('GET', next);
      items.push(...page.items);
      next = page.next;
    }
    return items;
  }
}

/** A client with a token of the holder of an example mandate (`territory-lead`), or of the account with this address. */
export async function apiAs(world: World, who: string, scope: TokenScope = 'write'): Promise<ApiClient> {
  const [row] = await sqlOn(
    world,
    'select id from people.person where email = $1 or id = (select person_id from people.mandate where id = $2)',
    [who, exampleId(`mandate/${who}`)],
  );
  const personId = (row as { id: string }).id;
  const made = await createToken(world.ctx, { personId, name: 'Test', scope, days: 30, demo: false }, null);
  assert.ok(made.ok, who);
  return new ApiClient(world, made.value.token);
}

/** The fields that a 400 or a 422 names, sorted; in a batch, after the item's index. */
export function faultyFields({ body }: ApiAnswer): string[] {
  const errors: { index?: number; field: string | null; code: string }[] = body.errors ?? [];
  return errors.map((one) => [one.index ?? [], one.field ?? one.code].flat().join(' ')).sort();
}
