import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type RequestListener, type ServerResponse } from 'node:http';
import { createServer as createHttpsServer, type ServerOptions } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { Webhook } from 'standardwebhooks';
import { webhookWords } from '#people/webhooks/messages.ts';
import { webhooksPath } from '#people/webhooks/rules.ts';
import type { SeenPage, Visitor } from './visitor.ts';

export interface Received {
  readonly path: string;
  readonly headers: Record<string, string>;
  readonly body: string;
}

export interface Payload {
  readonly type: string;
  readonly timestamp: string;
  readonly data: { readonly id: string; readonly url?: string; readonly actorId?: string | null };
}

export interface Receiver {
  readonly port: number;
  readonly url: string;
  readonly requests: Received[];
  /** Answers 204 until a test replaces it. */
  answer: (response: ServerResponse, request: Received) => void;
  close(): void;
}

/** A server on a free loopback port that keeps every request. With `tls`, it speaks HTTPS. */
export async function startReceiver(tls?: ServerOptions): Promise<Receiver> {
  const listener: RequestListener = async (request, response) => {
    const body = await text(request).catch(() => null);
    if (body === null) return;
    const received = { path: request.url ?? '', headers: request.headers as Record<string, string>, body };
    receiver.requests.push(received);
    receiver.answer(response, received);
  };
  const server = tls ? createHttpsServer(tls, listener) : createServer(listener);
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const { port } = server.address() as AddressInfo;
  const receiver: Receiver = {
    port,
    url: `${tls ? 'https' : 'http'}://127.0.0.1:${port}`,
    requests: [],
    answer: (response) => response.writeHead(204).end(),
    close: () => server.close().closeAllConnections(),
  };
  return receiver;
}

/** The reference library's check. It throws unless the signature is right. */
export function verified(secret: string, { body, headers }: Received): Payload {
  return new Webhook(secret).verify(body, headers) as Payload;
}

export function secretOn(page: SeenPage): string {
  return page.root.querySelector('.webhook-secret')?.text ?? assert.fail(page.text);
}

export async function sendEndpoint(
  owner: Visitor,
  url: string,
  resources: readonly string[],
): Promise<SeenPage> {
  const { action, fields } = (await owner.get(`${webhooksPath}/nouveau`)).form(webhookWords.addButton.fr);
  return owner.post(action, { ...fields, url, resources: resources.join('\n') });
}

export async function addEndpoint(
  owner: Visitor,
  url: string,
  resources: readonly string[],
): Promise<{ path: string; secret: string }> {
  const page = await sendEndpoint(owner, url, resources);
  const secret = secretOn(page);
  const path = /\/reglages\/webhooks\/[\da-f-]{36}/.exec(page.body)?.[0] ?? assert.fail(page.text);
  return { path, secret };
}
