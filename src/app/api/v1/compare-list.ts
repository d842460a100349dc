// Finds what changed in a list by comparing its records with their stored hashes. See docs/decisions/0050.
import { journalState } from '#journal/public.ts';
import type { ApiRecord, ApiRequest, Resource } from '#kit/api/resource.ts';
import { versionBatches, versionOf } from '#kit/api/versions.ts';
import { sha256 } from '#kit/base/ids.ts';
import { memoize } from '#kit/base/memoize.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { storeChangedVersions, storeComparison } from '#people/tokens/versions.actions.ts';
import { differingVersions, lastComparison, missingRecords } from '#people/tokens/versions.queries.ts';

/** All the records of a resource that one reader gets. */
export interface WholeList {
  readonly key: string;
  readonly resource: Resource;
  readonly request: ApiRequest;
  readonly filters: object;
}

/** The list of which these filters give a part. */
export function wholeList(
  resource: Resource,
  request: ApiRequest,
  given: Readonly<Record<string, unknown>>,
): WholeList {
  const isAsked = (other: object): boolean =>
    Object.entries(other).every(([name, value]) => given[name] === value);
  const filters = resource.otherLists?.find(isAsked) ?? {};
  const { ctx, viewer, hasLimitedToken = false } = request;
  const mandates = viewer.mandates.map((one) => one.id).sort();
  const rights = [mandates, hasLimitedToken];
  const key = sha256(JSON.stringify([resource.name, filters, ctx.territory?.id, rights]));
  // A comparison may run after its request, and must then read the journal's state again.
  return {
    key: key.slice(0, 24),
    resource,
    filters,
    request: { ...request, ctx: { ...ctx, pageRead: undefined } },
  };
}

const writeTimesKept = 5000;
const writeTimes = memoize((_db: ReadDb) => new Map<string, Date>());

/** Remembers when the API wrote this version, which the next comparison could only estimate. */
export function noteWritten(ctx: Ctx, record: ApiRecord): void {
  const times = writeTimes(ctx.db);
  times.set(versionOf(record).version, ctx.now());
  if (times.size > writeTimesKept) times.delete(times.keys().next().value ?? '');
}

async function lastWriteTime(ctx: Ctx): Promise<Date> {
  const { byKind } = await journalState(ctx);
  const latest = Math.max(0, ...[...byKind.values()].map((entry) => entry.at.getTime()));
  return new Date(Math.min(latest, ctx.now().getTime()));
}

async function compare({ key, resource, request, filters }: WholeList, maxAgeMs: number): Promise<Date> {
  const { ctx } = request;
  const at = ctx.now();
  const head = (await journalState(ctx)).position.hash;
  const last = await lastComparison(ctx, key);
  if (last?.head === head && at.getTime() - last.at.getTime() < maxAgeMs) return last.at;
  // Without a write, only the clock can have changed a record, as when a call closes.
  const changeTime = async (): Promise<Date> => (last?.head === head ? at : lastWriteTime(ctx));
  const written = writeTimes(ctx.db);
  const ids: string[] = [];
  for await (const batch of versionBatches(resource, request, filters)) {
    ids.push(...batch.map((one) => one.id));
    const changed = await differingVersions(ctx, key, batch);
    const latest = await changeTime();
    await storeChangedVersions(
      ctx,
      key,
      changed.map((one) => ({ ...one, at: written.get(one.version) ?? latest })),
    );
    for (const { version } of changed) written.delete(version);
  }
  const removed = await missingRecords(ctx, key, ids);
  const removedAt = await changeTime();
  await storeChangedVersions(
    ctx,
    key,
    removed.map((id) => ({ id, version: null, at: removedAt })),
  );
  await storeComparison(ctx, key, { head, at });
  return present(await lastComparison(ctx, key), 'the comparison was just stored').at;
}

const running = memoize((_db: ReadDb) => new Map<string, Promise<Date>>());

/**
 * Answers the time up to which the list's changes are stored. If nothing was written, a comparison younger than `maxAgeMs` is not
 * made again. Those of one list take turns.
 */
export async function compareList(list: WholeList, maxAgeMs: number): Promise<Date> {
  const turns = running(list.request.ctx.db);
  const run = (): Promise<Date> => compare(list, maxAgeMs);
  const own = turns.get(list.key)?.then(run, run) ?? run();
  turns.set(list.key, own);
  try {
    return await own;
  } finally {
    if (turns.get(list.key) === own) turns.delete(list.key);
  }
}
