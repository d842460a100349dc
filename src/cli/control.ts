// While a server holds the embedded database, commands go through it. They use a loopback port of their own, never the
// site's, with a secret that only the data folder's owner can read.

import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import {
  createServer,
  get,
  request as httpRequest,
  type IncomingMessage,
  type ServerResponse,
} from 'node:http';
import { type AddressInfo, isIPv6 } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { newSecret, sha256 } from '#kit/base/ids.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { asDiskFull, DiskFull } from '#kit/db/database-error.ts';
import { copyEmbedded } from './embedded-folder.ts';

interface ControlFile {
  /** The site, for commands that only read public pages. */
  readonly url: string;
  readonly commandPort: number;
  readonly token: string;
}

const insufficientStorage = 507;
const fileIn = (folder: string): string => join(folder, 'control.json');
export const snapshotsIn = (folder: string): string => join(folder, 'snapshots');

/** Where this machine reaches a site that listens on `host`. `localhost` does not lead to one that took a single other address. */
export function siteUrlOn(host: string, port: number): string {
  if (host === '0.0.0.0' || host === '::') return `http://localhost:${port}`;
  return `http://${isIPv6(host) ? `[${host}]` : host}:${port}`;
}

/** By path, what answers a command's text with JSON. */
export type Handlers = Readonly<
  Record<'/' | '/en' | '/token' | '/network', (text: string) => Promise<unknown>>
>;

/** Listens for commands and writes the control file. Answers how to stop. */
export async function startControl(
  folder: string,
  url: string,
  handlers: Handlers,
  source: ConnectionSource,
): Promise<() => Promise<void>> {
  const token = newSecret();
  await rm(snapshotsIn(folder), { recursive: true, force: true });
  const server = createServer((request, response) => {
    // Hashes are compared, so the time taken says nothing about the secret.
    if (sha256(request.headers.authorization ?? '') !== sha256(`Bearer ${token}`)) {
      response.writeHead(403).end();
      return;
    }
    if (request.url === '/snapshot') return void lendSnapshot(folder, source, response);
    text(request)
      .then(handlers[(['/en', '/token', '/network'] as const).find((path) => path === request.url) ?? '/'])
      .then((answer) => response.end(JSON.stringify(answer)))
      .catch((error: unknown) => answerFailure(response, error));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const control: ControlFile = { url, commandPort: (server.address() as AddressInfo).port, token };
  // A file left by a crash or a restored backup would keep its own permissions.
  await rm(fileIn(folder), { force: true });
  await writeFile(fileIn(folder), JSON.stringify(control), { mode: 0o600 });
  return async () => {
    await rm(fileIn(folder), { force: true });
    server.close();
    server.closeAllConnections();
  };
}

function answerFailure(response: ServerResponse, error: unknown): void {
  response.writeHead(asDiskFull(error) ? insufficientStorage : 500).end(String(error));
}

/** Asks the server that holds this folder. Null when what holds it takes no commands: it is starting, or is no server. */
export async function askServer<Answer>(
  folder: string,
  path: keyof Handlers,
  body: string,
): Promise<Answer | null> {
  const response = await readFile(fileIn(folder), 'utf8')
    .then((content) => {
      const { commandPort, token } = JSON.parse(content) as ControlFile;
      return fetch(`http://127.0.0.1:${commandPort}${path}`, {
        method: 'POST',
        headers: { authorization: `Bearer ${token}` },
        body,
      });
    })
    .catch(() => null);
  if (response === null) return null;
  if (response.status === insufficientStorage) throw new DiskFull(null, new Error(await response.text()));
  if (!response.ok) throw new Error(`${response.status} ${await response.text()}`);
  return (await response.json()) as Answer;
}

/** Asks the site of the server that holds this folder. `fetch` would refuse some ports, such as 6000 and 10080. */
export async function askSite(folder: string, path: string, init?: RequestInit): Promise<Response> {
  const { url } = JSON.parse(await readFile(fileIn(folder), 'utf8')) as ControlFile;
  const sent = new Request(new URL(path, url), init);
  const options = { method: sent.method, headers: Object.fromEntries(sent.headers) };
  const asking = httpRequest(sent.url, options).end(await sent.bytes());
  const [answer] = (await once(asking, 'response')) as [IncomingMessage];
  return new Response(Readable.toWeb(answer) as ReadableStream, { status: answer.statusCode ?? 500 });
}

/** Copies the database and answers the copy's name. The copy is removed when the caller hangs up, however it ends. */
async function lendSnapshot(
  folder: string,
  source: ConnectionSource,
  response: ServerResponse,
): Promise<void> {
  const name = randomUUID();
  const copy = join(snapshotsIn(folder), name);
  const closed = new Promise((resolve) => response.once('close', resolve));
  try {
    await mkdir(snapshotsIn(folder), { recursive: true, mode: 0o700 });
    await copyEmbedded(folder, source, copy);
    response.writeHead(201).write(`${name}\n`);
    await closed;
  } catch (error) {
    answerFailure(response, error);
  }
  // What cannot be removed now is removed at the next start.
  await rm(copy, { recursive: true, force: true }).catch(() => {});
}

/** A copy of the running server's database, kept until `release`. Null when what holds the folder cannot make one. */
export async function askForSnapshot(
  folder: string,
): Promise<{ folder: string; release: () => void } | null> {
  const response = await readFile(fileIn(folder), 'utf8')
    .then((content) => {
      const { commandPort: port, token } = JSON.parse(content) as ControlFile;
      const headers = { authorization: `Bearer ${token}` };
      // Not `fetch`, which gives up an answer that stays open for five minutes.
      return new Promise<IncomingMessage>((resolve, reject) => {
        get({ host: '127.0.0.1', port, path: '/snapshot', headers, agent: false }, resolve).on(
          'error',
          reject,
        );
      });
    })
    .catch(() => null);
  if (response?.statusCode === insufficientStorage) throw new DiskFull(null, new Error(await text(response)));
  if (response?.statusCode === 500) throw new Error(await text(response));
  if (response?.statusCode !== 201) return null;
  const [name] = (await once(
    createInterface(response).on('error', () => {}),
    'line',
  )) as [string];
  return { folder: join(snapshotsIn(folder), name), release: () => response.destroy() };
}
