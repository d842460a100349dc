// One reading of one territory, wherever its data is. It writes nothing.

import { keyRing } from '#journal/public.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { findScope } from '#people/public.ts';
import { issuerOrigin } from '#proof/public.ts';
import type { Champion, Issuer, Member } from '../model/member.rules.ts';
import { validParts } from '../model/parts.rules.ts';
import {
  type Directory,
  directoryPageShape,
  type Entry,
  readSummaryShape,
  summaryPath,
} from '../model/summary.rules.ts';
import { type SummaryParts, summaryPartsShape } from '../model/summary-parts.rules.ts';
import { withListedChampions, withoutFictitious } from '../model/totals.rules.ts';
import { summaryParts } from '../summary/parts.queries.ts';
import { ownSummary, summaryPages, summaryTotals } from '../summary/queries.ts';
import { hostedFiles, type ReadChampions, readChampions, remoteFiles } from './champions.queries.ts';
import {
  attempt,
  checkClaims,
  parsed,
  type Reach,
  ReadError,
  SiteClient,
  verified,
} from './site-client.queries.ts';

/** What is known of a territory before it is read. */
export type Target = Pick<Member, 'territoryId' | 'publicKey' | 'remoteId' | 'version'> & {
  readonly kind: 'instance' | 'hosted';
  readonly url: string;
};

interface Published extends Directory {
  readonly parts?: SummaryParts;
  readonly publicKey: string | null;
  readonly issuer: Issuer | null;
  readonly version: string | null;
}

export interface Reading extends Published {
  readonly champions: ReadChampions;
}

async function readSummary(
  client: SiteClient,
  target: Target,
  reach: Reach,
): Promise<Published | 'unchanged' | null> {
  const path = client.prefix + summaryPath;
  const answer = await client.getChanged(path, target.publicKey && target.version);
  if (answer === null || answer === 'unchanged') return answer;
  const { document, publicKey, keys } = verified(answer.body, readSummaryShape.loose(), target.publicKey);
  const { territory, example } = document;
  if (target.remoteId !== null && territory.id !== target.remoteId) throw new ReadError('OTHER_TERRITORY');
  checkClaims(client.url, { url: territory.url, example }, reach);
  const entries: Entry[] = [];
  for (const [rank, hash] of document.pages.entries()) {
    const page = await client.get(`${path}?page=${rank + 1}`);
    if (!page || sha256(page.body) !== hash) throw new ReadError('PAGE_ALTERED');
    entries.push(...parsed(page.body, directoryPageShape).organisations);
  }
  const issuer = { origin: issuerOrigin(territory.url), keys, statusLists: document.statusLists };
  const parts = validParts(summaryPartsShape, document);
  return { outline: document, entries, parts, publicKey, issuer, version: answer.etag };
}

async function readInstance(
  client: SiteClient,
  target: Target,
  reach: Reach,
): Promise<Published | 'unchanged'> {
  const summary = await readSummary(client, target, reach).catch((error: unknown) => {
    // Somebody may have edited the directory between two requests.
    if (error instanceof ReadError && error.failure === 'PAGE_ALTERED')
      return readSummary(client, target, reach);
    throw error;
  });
  if (summary) return summary;
  throw new ReadError(target.publicKey === null ? 'NOT_TOTEM' : 'SIGNATURE_MISSING');
}

async function readHosted(ctx: Ctx, target: Target, reach: Reach): Promise<Published | 'unchanged'> {
  const territory =
    target.territoryId === null ? null : await findScope(ctx, 'territory', target.territoryId);
  if (!territory) throw new ReadError('NOT_TOTEM');
  const own = await ownSummary({ ...ctx, territory }, reach);
  const { outline, entries } = own;
  const parts = await summaryParts({ ...ctx, territory });
  const content = [outline, summaryTotals(own).totals, summaryPages(own).hashes, parts];
  const version = sha256(JSON.stringify(content));
  if (version === target.version) return 'unchanged';
  const issuer = { origin: issuerOrigin(reach.publicUrl), keys: (await keyRing(ctx)).keys };
  return { outline, entries, parts, publicKey: null, issuer, version };
}

async function read(
  ctx: Ctx,
  target: Target,
  reach: Reach,
  earlier: () => Promise<ReadonlyMap<string, Champion>>,
): Promise<Reading | 'unchanged'> {
  const client = target.kind === 'instance' ? new SiteClient(target.url, reach) : null;
  const published = await (client ? readInstance(client, target, reach) : readHosted(ctx, target, reach));
  if (published === 'unchanged') return published;
  if (new Set(published.entries.map((one) => one.slug)).size < published.entries.length)
    throw new ReadError('INVALID');
  const directory = withListedChampions(reach.example ? published : withoutFictitious(published));
  const champions = await readChampions(directory.outline, client ? remoteFiles(client) : hostedFiles(ctx), {
    earlier: await earlier(),
    issuer: published.issuer,
    now: ctx.now(),
  });
  return { ...published, ...directory, champions, version: champions.isComplete ? published.version : null };
}

/** `earlier` gives the champions of the last reading, and is only called if the territory changed. */
export function readTerritory(
  ctx: Ctx,
  target: Target,
  reach: Reach,
  earlier: () => Promise<ReadonlyMap<string, Champion>> = async () => new Map(),
): Promise<Reading | 'unchanged' | ReadError> {
  return attempt(read(ctx, target, reach, earlier));
}
