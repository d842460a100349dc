// The switch, the background job and the import of a file: all that stores findings.
import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { findScope } from '#people/public.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { owned, territoryOf } from '#register/actors/core/territory.queries.ts';
import { territoryPerimeter } from '#register/actors/places/perimeter.queries.ts';
import { editors } from '#register/team-table/table/change.actions.ts';
import type { OnlineRegister } from '#sirene/public.ts';
import { searchesOf } from './criteria.rules.ts';
import { type FileFault, type FileReading, readFindings } from './file.rules.ts';
import { companyKey, type Finding, keyOf } from './finding.rules.ts';
import { forgetMissing, settleMissing } from './missing.actions.ts';
import { type DiscoverySettings, readInterest, readProposals } from './queries.ts';
import type { Interest } from './records.rules.ts';
import {
  type Batch,
  doubtAbout,
  fetchBatch,
  type Progress,
  retryDelay,
  type Step,
  startProgress,
  stepServices,
  steps,
} from './steps.rules.ts';

const subject = 'register/discovery';
const runEveryMs = 7 * 86_400_000;
/** After a crash or a restart, the batch is asked again once this has passed. */
const leaseMs = 180_000;

/** Saving with the switch on starts the search from its beginning. */
export function saveSettings(
  ctx: Ctx,
  { enabled, criteria, removesMissing }: DiscoverySettings & { readonly removesMissing: boolean },
  once: string,
): Promise<Result<null, Repeated>> {
  return runAction<null>(ctx, {
    allowed: editors,
    once,
    events: { event: 'discovery.configured', subject, data: { enabled } },
    work: async (tx) => {
      await holdValues(tx);
      await sql`insert into register.discovery (territory_id, enabled, criteria)
        values (${territoryOf(ctx)}, ${enabled}, ${JSON.stringify(criteria)}::jsonb)
        on conflict (territory_id) do update set enabled = excluded.enabled, criteria = excluded.criteria`.execute(
        tx,
      );
      await sql`delete from register.discovery_step where ${owned(ctx)}`.execute(tx);
      await sql`insert into register.discovery_step (territory_id, step, next_at)
        select ${territoryOf(ctx)}, unnest(${enabled ? steps : []}::text[]), ${ctx.now()}::timestamptz`.execute(
        tx,
      );
      if (removesMissing) await forgetMissing(tx, ctx);
      return ok(null);
    },
  });
}

/** Returns how many are new or changed. The ratios replace a turnover from Recherche d'entreprises, which may be a group's. */
async function storeFindings(tx: Tx, ctx: Ctx, findings: readonly Finding[]): Promise<number> {
  const at = ctx.now();
  const rows = [...new Map(findings.map((one) => [keyOf(one), one]))].map(([key, content]) => ({
    id: newId(at),
    key,
    content,
  }));
  if (rows.length === 0) return 0;
  await holdValues(tx);
  const written = await sql`
    insert into register.finding as f (id, territory_id, key, content, read_on, state)
    select id, ${territoryOf(ctx)}, key, content, ${civilDay(at)}::date, 'waiting'
    from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as one (id uuid, key text, content jsonb)
    on conflict (territory_id, key) do update set content = excluded.content, read_on = excluded.read_on
    where f.content is null or (f.state <> 'accepted' and f.content <> excluded.content
      and excluded.content ->> 'service' in ('ratios', f.content ->> 'service'))
    returning 1`.execute(tx);
  return written.rows.length;
}

/** Nothing is stored unless the whole file is read. `added` counts the new proposals. */
export async function importFindings(
  ctx: Ctx,
  bytes: AsyncIterable<Uint8Array>,
  once: string,
): Promise<Result<FileReading & { readonly added: number }, FileFault | Repeated>> {
  const perimeter = await territoryPerimeter(ctx, found(ctx.territory).id);
  const read = await readFindings(bytes, await readInterest(ctx, perimeter, civilDay(ctx.now())));
  if (!read.ok) return read;
  const done = await runAction<FileReading & { readonly added: number }, null>(ctx, {
    allowed: editors,
    once,
    events: ({ added }) => ({ event: 'findings.imported', subject, data: { added } }),
    work: async (tx) => {
      const reader = { db: tx, territory: ctx.territory };
      const before = new Set((await readProposals(reader)).map((one) => one.id));
      if ((await storeFindings(tx, ctx, read.value.findings)) === 0) return refuse(null);
      const added = (await readProposals(reader)).filter(
        ({ id, state }) => state === 'waiting' && !before.has(id),
      );
      return ok({ ...read.value, added: added.length });
    },
  });
  if (done.ok) return done;
  // A file that brings nothing new is no error, and leaves no journal entry.
  const [repeated] = done.refusals;
  return repeated ? refuse(repeated) : ok({ ...read.value, added: 0 });
}

interface Claim {
  readonly territoryId: string;
  readonly step: Step;
  readonly progress: Progress | null;
  readonly failures: number;
  readonly lease: string;
}

function later(ctx: Ctx, milliseconds: number): Date {
  return new Date(ctx.now().getTime() + milliseconds);
}

/** Takes a step that is due, so that no other process works on it. */
async function claimStep(ctx: Ctx, { services }: OnlineRegister): Promise<Claim | null> {
  const allowed = steps.filter((step) => services[stepServices[step]] !== null);
  const due = sql`select territory_id, step from register.discovery_step
    where next_at <= ${ctx.now()} and step = any(${allowed}::text[])
    order by array_position(${allowed}::text[], step), next_at limit 1`;
  if ((await due.execute(ctx.db)).rows.length === 0) return null;
  const claimed = await runAction<Claim | null, never>(ctx, {
    allowed: editors,
    once: null,
    events: [],
    work: async (tx) => {
      const { rows } = await sql<Claim>`with due as materialized (${due} for update skip locked)
      update register.discovery_step as s set lease = ${newId(ctx.now())}, next_at = ${later(ctx, leaseMs)}
      from due where s.territory_id = due.territory_id and s.step = due.step
      returning s.territory_id as "territoryId", s.step, progress, failures, lease`.execute(tx);
      return ok(rows[0] ?? null);
    },
  });
  return claimed.ok ? claimed.value : null;
}

/** Stores a batch with the progress that it makes. Returns how many findings changed. */
async function storeBatch(
  tx: Tx,
  ctx: Ctx,
  { step, lease }: Claim,
  { findings, listed = [], progress, isLast }: Batch,
  interest: Interest,
): Promise<number> {
  await holdValues(tx);
  const { rows } = await sql`update register.discovery_step set lease = null, failures = 0,
      progress = ${isLast ? null : JSON.stringify(progress)}::jsonb, failure = ${isLast ? doubtAbout(progress) : null},
      next_at = ${later(ctx, isLast ? runEveryMs : 0)}, finished_at = coalesce(${isLast ? ctx.now() : null}::timestamptz, finished_at)
    where lease = ${lease} returning 1`.execute(tx);
  // The team saved the settings meanwhile, or another process took over.
  if (rows.length === 0) return 0;
  const changed = await storeFindings(tx, ctx, findings);
  if (step !== 'companies') return changed;
  const seen = [...findings.map(keyOf), ...listed.map(companyKey)];
  await sql`update register.finding set seen_at = ${ctx.now()}, missing = false
    where ${owned(ctx)} and key = any(${seen}::text[])`.execute(tx);
  return isLast ? changed + (await settleMissing(tx, ctx, progress.startedAt, interest)) : changed;
}

/** Null as soon as the program stops. */
function unlessStopped<Value>(work: Promise<Value>, signal: AbortSignal): Promise<Value | null> {
  return new Promise((resolve, reject) => {
    const stop = (): void => resolve(null);
    signal.addEventListener('abort', stop);
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', stop));
  });
}

/** Fetches and stores one batch of any territory. False when nothing is due. A failed batch is asked again later. */
export async function advanceDiscovery(
  instance: Ctx,
  online: OnlineRegister,
  signal: AbortSignal,
): Promise<boolean> {
  const claim = await claimStep(instance, online);
  if (claim === null) return false;
  const territory = present(
    await findScope(instance, 'territory', claim.territoryId),
    'a step is a territory’s',
  );
  const ctx = { ...instance, territory };
  const client = present(online.services[stepServices[claim.step]], 'only allowed steps are claimed');
  const perimeter = await territoryPerimeter(ctx, territory.id);
  const interest = await readInterest(ctx, perimeter, civilDay(ctx.now()));
  const searches = claim.step === 'companies' ? searchesOf(perimeter, interest.criteria) : [];
  const progress = claim.progress ?? startProgress(ctx.now(), searches);
  const batch = signal.aborted
    ? null
    : await unlessStopped(fetchBatch(claim.step, client, progress, interest), signal);
  if (batch === null) return false;
  await runAction<number, never>(ctx, {
    allowed: editors,
    once: null,
    events: (count) =>
      count === 0 ? [] : { event: 'findings.fetched', subject, data: { step: claim.step, count } },
    work: async (tx) => {
      if (batch.ok) return ok(await storeBatch(tx, ctx, claim, batch.value, interest));
      // After a rejection, the next attempt asks again in both nomenclatures.
      const kept = batch.refusals[0] === 'REJECTED' && claim.step === 'companies' ? sql`null` : sql`progress`;
      await sql`update register.discovery_step set lease = null, failure = ${batch.refusals[0]}, failures = failures + 1,
        progress = ${kept}, next_at = ${later(ctx, retryDelay(claim.failures, client.pauseLeft()))} where lease = ${claim.lease}`.execute(
        tx,
      );
      return ok(0);
    },
  });
  return true;
}
