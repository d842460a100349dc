// Lists and totals apply the rules to every application, and reading thousands of them takes a second. So each process keeps
// them, whoever may see them: callers filter by permission. Every call first asks the journal what changed, and reloads that.

import { isDeepStrictEqual } from 'node:util';
import { sql } from 'kysely';
import { cached, isInTransaction, subjectsAfter } from '#journal/public.ts';
import { isId } from '#kit/base/ids.ts';
import { requireRoom } from '#kit/base/memory-room.ts';
import { present } from '#kit/base/result.ts';
import { replaceRows } from '#kit/cache/sorted-rows.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { among, idArray } from '#kit/db/parameters.ts';
import { withCompanies } from '../beneficiaries/companies.queries.ts';
import { readCalls } from '../ledger/envelopes.queries.ts';
import type { Application } from '../model/application.rules.ts';
import { type Call, callAt } from '../model/call.rules.ts';
import type { Approval } from '../model/order.rules.ts';
import { readApplicants, readApplications, readApprovals } from './rows.queries.ts';

type Db = Pick<Ctx, 'db'>;

export interface CachedApplications {
  readonly calls: readonly Call[];
  /** In the order they were filed. One that did not change stays the same object, so that rules can memoize on it. */
  readonly applications: readonly Application[];
  /** By award. */
  readonly approvals: ReadonlyMap<string, readonly Approval[]>;
}

/** Other requests get the connection between two batches. */
const batchSize = 200;

const readAll = cached({
  load: async (ctx: Db) => withNames(ctx, await withApplications(ctx, null, await allIds(ctx))),
  update: async (before, since, ctx) => {
    const written = await subjectsAfter(ctx, since);
    const subjects = written.filter(
      (one) => !/^(register|jury|network\/directory|intake\/(note|check))\//.test(one),
    );
    const current = written.some((one) => one.startsWith('register/'))
      ? await withPresent(ctx, before)
      : before;
    if (subjects.length === 0) return current;
    const ids = await changedIds(
      ctx,
      subjects.filter((one) => one.startsWith('funding/')),
    );
    const changesNoName = subjects.every((one) => /^funding\/(application|entry)\//.test(one));
    if (changesNoName) return withApplications(ctx, current, ids, before.calls);
    return withPresent(ctx, await withNames(ctx, await withApplications(ctx, current, ids)));
  },
});

/** Every application as committed now. Null inside a transaction, whose own writes are not in the journal yet. */
export async function cachedApplications(ctx: Db): Promise<CachedApplications | null> {
  return isInTransaction(ctx) ? null : readAll(ctx);
}

/** Whether all these subjects are applications that another organisation filed, and that no amendment could have moved. */
export async function areOthers(
  { db }: Db,
  subjects: readonly string[],
  organisationId: string,
): Promise<boolean> {
  const ids = subjects.map((one) => /^funding\/application\/([^/]+)$/.exec(one)?.[1] ?? '');
  if (!ids.every(isId)) return false;
  const { rows } =
    await sql`select from funding.application as a where ${among('id', ids)} and organisation_id <> ${organisationId}
    and not exists (select from funding.amendment_decision where application_id = a.id)`.execute(db);
  return rows.length === ids.length;
}

/** Reads these applications again. */
async function withApplications(
  ctx: Db,
  kept: CachedApplications | null,
  ids: readonly string[],
  unchangedCalls?: readonly Call[],
): Promise<CachedApplications> {
  const { calls = [], applications = [] } = kept ?? {};
  const approvals = new Map(kept?.approvals);
  const fresh: Application[] = [];
  for (let from = 0; from < ids.length; from += batchSize) {
    requireRoom(fresh.length);
    const batch = await readApplications(
      ctx,
      () => among('id', ids.slice(from, from + batchSize)),
      unchangedCalls,
    );
    for (const one of await withCompanies(ctx, batch))
      fresh.push({ ...one, call: calls.find((call) => isDeepStrictEqual(call, one.call)) ?? one.call });
    for (const [id, own] of await readApprovals(ctx, batch)) approvals.set(id, own);
  }
  const outdated = new Set(ids);
  return {
    calls,
    approvals,
    applications: replaceRows(applications, (one) => outdated.has(one.id), fresh, byFiling),
  };
}

/** Reads the calls, with their envelopes, and the applicants' names and teams again. */
async function withNames(ctx: Db, kept: CachedApplications): Promise<CachedApplications> {
  const calls = (await readCalls(ctx)).map((call) => {
    const known = kept.calls.find((one) => one.id === call.id);
    return known && isDeepStrictEqual(known, call) ? known : call;
  });
  const callOf = new Map(calls.map((one) => [one.id, one]));
  const applicantOf = await readApplicants(ctx);
  const current = kept.applications.map((one) => {
    const call = callAt(present(callOf.get(one.call.id), 'a call is never removed'), one.call.version);
    const { organisationName, departingTeam } = applicantOf(one);
    const isSame = organisationName === one.organisationName && `${departingTeam}` === `${one.departingTeam}`;
    return isSame && call === one.call ? one : { ...one, call, organisationName, departingTeam };
  });
  return { calls, approvals: kept.approvals, applications: current };
}

/** Reads the companies' present names and closures again. */
async function withPresent(ctx: Db, kept: CachedApplications): Promise<CachedApplications> {
  const applications = await withCompanies(ctx, kept.applications);
  return applications === kept.applications ? kept : { ...kept, applications };
}

function byFiling(a: Application, b: Application): number {
  return (a.filedOn === b.filedOn ? a.id < b.id : a.filedOn < b.filedOn) ? -1 : 1;
}

async function allIds({ db }: Db): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`select id from funding.application`.execute(db);
  return rows.map((row) => row.id);
}

/** Events on these subjects change no application. Calls and envelopes are read again anyway. */
const unrelated =
  /^funding\/(facts$|template\/|import\/|bulk-decision\/|applicant\/|call\/|statement\/|in-kind\/)/;

/** The applications that events on these subjects may have changed; all of them if a subject is of an unknown kind. */
async function changedIds(ctx: Db, subjects: readonly string[]): Promise<string[]> {
  const named = { application: [] as string[], entry: [] as string[], envelope: [] as string[] };
  const related = subjects.filter((one) => !unrelated.test(one));
  if (related.length === 0) return [];
  for (const subject of related) {
    const [, kind = '', id = ''] = subject.split('/');
    if (!Object.hasOwn(named, kind) || !isId(id)) return allIds(ctx);
    named[kind as keyof typeof named].push(id);
  }
  if (named.application.length === related.length) return named.application;
  // A transfer file is journalled on its envelope, and marks orders as sent.
  const sent = sql`union select award_id from funding.sending join funding.entry on entry.id = order_id
    where ${among('entry.envelope_id', named.envelope)}`;
  const { rows } = await sql<{ id: string | null }>`
    select unnest(${idArray(named.application)}) as id
    union select (select award_id from funding.entry where id = asked) from unnest(${idArray(named.entry)}) as asked
    ${named.envelope.length > 0 ? sent : sql``}`.execute(ctx.db);
  return rows.flatMap((row) => row.id ?? []);
}
