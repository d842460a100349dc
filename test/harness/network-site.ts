// Other sites of a network, on loopback.
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { keyRingOf, withNewKey } from '#journal/checkpoints/keys.rules.ts';
import { type Rotation, signDocument, signRotation } from '#journal/checkpoints/signed-document.rules.ts';
import { sha256 } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { type NetworkAnswer, type NetworkOrder, runNetworkOrder } from '#network/members/orders.actions.ts';
import { type Entry, limits, type Outline, summaryPath } from '#network/model/summary.rules.ts';
import { totalsOf } from '#network/model/totals.rules.ts';
import type { Reach } from '#network/reading/site-client.queries.ts';
import { type Receiver, startReceiver } from './webhook-receiver.ts';
import type { World } from './world.ts';

export function company(name: string, more: Partial<Entry> = {}): Entry {
  const slug = name.toLowerCase().replace(/[^a-z0-9]+/g, '-');
  return {
    slug,
    name,
    isCompany: true,
    siren: null,
    commune: null,
    sectors: [],
    closedIn: null,
    jobs: {},
    raised: {},
    ...more,
  };
}

/** A territory that signs its summary as Totem does. A test changes its members, then has it read again. */
export class SimulatedTerritory {
  entries: Entry[];
  outline: Outline;
  format = 1;
  #keys = withNewKey([], generateKeyPairSync('ed25519').privateKey, new Date(0));
  readonly #rotations: Rotation[] = [];

  constructor(name: string, entries: Entry[], department = '22') {
    const jobs = { code: 'effectif', date: '2026-06-01' };
    this.entries = entries;
    this.outline = {
      example: false,
      territory: { id: randomUUID(), name, url: 'http://localhost', departments: [department] },
      indicators: { jobs, raised: { ...jobs, code: 'fonds-leves' } },
      cohorts: [],
      champions: [],
      calls: [],
    };
  }

  select(slugs: readonly string[], logo: string | null = null): void {
    this.outline.cohorts = [
      { slug: 'promotion', title: { fr: 'Promotion', en: 'Cohort' }, asOf: '2026-06-01' },
    ];
    this.outline.champions = slugs.map((slug) => ({ slug, pitch: null, logo, credential: null }));
  }

  changeKey(how: 'rotation' | 'replacement'): void {
    const signer = present(keyRingOf(this.#keys, []).signer, 'it has a key');
    this.#keys = withNewKey(this.#keys.keys, generateKeyPairSync('ed25519').privateKey, new Date(0));
    if (how === 'rotation')
      this.#rotations.push(signRotation(signer, present(this.#keys.keys.at(-1), 'a new key')));
  }

  /** By path. */
  files(): Map<string, string> {
    const size = limits.entriesPerPage;
    const pages = Array.from({ length: Math.ceil(this.entries.length / size) }, (_, rank) =>
      JSON.stringify({ organisations: this.entries.slice(rank * size, (rank + 1) * size) }),
    );
    const content = {
      format: this.format,
      ...this.outline,
      totals: totalsOf(this, 2026),
      pages: pages.map(sha256),
    };
    return new Map([
      [summaryPath, JSON.stringify(signDocument(content, keyRingOf(this.#keys, []), this.#rotations))],
      ...pages.map((text, rank) => [`${summaryPath}?page=${rank + 1}`, text] as const),
    ]);
  }
}

type Files = ReadonlyMap<string, string | Uint8Array>;

export function sendFile(
  response: ServerResponse,
  body: string | Uint8Array | undefined,
  known?: string,
): void {
  const etag = `"${sha256(body ?? '')}"`;
  response.writeHead(body === undefined ? 404 : known === etag ? 304 : 200, { etag }).end(body);
}

export interface Site extends Receiver {
  /** Answers with its files again, after a test replaced `answer`. */
  recover(): void;
}

/** Serves these files, with ETags. */
export async function startSite(files: () => Files): Promise<Site> {
  const server = await startReceiver();
  const recover = (): void => {
    server.answer = (response, { path, headers }) =>
      sendFile(response, files().get(path), headers['if-none-match']);
  };
  recover();
  return Object.assign(server, { recover });
}

/** What a visitor gets at these addresses of a world. */
export async function filesOf(world: World, paths: readonly string[]): Promise<Map<string, Uint8Array>> {
  const files = new Map<string, Uint8Array>();
  for (const path of paths)
    files.set(path, new Uint8Array(await (await world.visitor().raw(path)).arrayBuffer()));
  return files;
}

/** TOTEM_NETWORK_ALLOW=loopback, on a site that does not hold the example unless said. */
export function allowLoopback(world: World, example = false): void {
  Object.assign(world.parts, { networkAllow: ['loopback'], example });
}

/** As `totem network` does. */
export function order(
  world: World,
  action: NetworkOrder['action'],
  subject: string | null = null,
  { label = null, ...reach }: Partial<Reach> & { label?: string | null } = {},
): Promise<NetworkAnswer> {
  return runNetworkOrder(world.ctx, { ...world.parts, ...reach }, { action, subject, label, allow: [] });
}

export async function networkJson(world: World, query = '') {
  return JSON.parse(await (await world.visitor().raw(`/reseau.json${query}`)).text());
}
