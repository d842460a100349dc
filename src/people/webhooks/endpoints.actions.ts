// The journal is public and an address may hold a token, so its entries name an endpoint by id only.
// Callers have checked that the endpoint is the viewer's.
import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { secretsKey } from '#journal/public.ts';
import { newId, newSecret, sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { formerSecretMs, secretOf } from './delivery.rules.ts';
import { webhookPermissions } from './permissions.ts';
import { type Endpoint, ownerOf, type WebhookSources } from './queries.ts';
import {
  endpointSubject,
  endpointsPerMandateMax,
  type Resource,
  testType,
  type WatchedRecord,
} from './rules.ts';
import { addWebhooks, storeVersions } from './writes.ts';

type Refusal = Objection<'URL_TAKEN' | 'TOO_MANY' | 'KEY_MISSING' | 'NOT_ACTIVE'>;
type Done<Value = null> = Promise<Result<Value, Refusal | Repeated>>;
type Owner = Pick<Endpoint, 'personId' | 'mandate'>;
type Records = ReadonlyMap<Resource, readonly WatchedRecord[]>;

export interface EndpointValues {
  readonly url: string;
  readonly resources: readonly Resource[];
}

export interface ShownSecret {
  readonly id: string;
  readonly secret: string;
}

const allowed = those(webhookPermissions, 'webhook.manage');
const constraints: Readonly<Record<string, Refusal>> = {
  webhook_url_once: { field: 'url', code: 'URL_TAKEN' },
};

function change<Value>(
  ctx: Ctx,
  { id, event, once }: { readonly id: string; readonly event: string; readonly once: string },
  work: (tx: Tx, state: Endpoint['state']) => Promise<Result<Value, Refusal>>,
): Done<Value> {
  return runAction<Value, Refusal, Endpoint['state']>(ctx, {
    allowed,
    once,
    constraints,
    events: { event, subject: endpointSubject(id) },
    lock: async (tx) => {
      const { rows } = await sql<Pick<Endpoint, 'state'>>`
        select state from people.webhook_endpoint where id = ${id} for update`.execute(tx);
      if (!rows[0]) throw new Stop('NOT_FOUND');
      return rows[0].state;
    },
    work,
  });
}

/** What exists at the start of a subscription gives no event. It is read before the transaction, so a write in between gives one. */
async function existingRecords(
  ctx: Ctx,
  sources: WebhookSources,
  owner: Owner,
  resources: readonly Resource[],
): Promise<Records> {
  const records = new Map<Resource, readonly WatchedRecord[]>();
  for (const resource of resources) records.set(resource, await sources[resource].read(ctx, ownerOf(owner)));
  return records;
}

async function subscribe(tx: Tx, id: string, existing: Records): Promise<void> {
  for (const [resource, records] of existing) {
    const { rows } = await sql`insert into people.webhook_subscription (endpoint_id, resource, revision)
      values (${id}, ${resource}, ${crypto.randomUUID()}) on conflict do nothing returning resource`.execute(
      tx,
    );
    if (rows.length > 0) await storeVersions(tx, id, resource, records);
  }
}

export async function addEndpoint(
  ctx: Ctx,
  sources: WebhookSources,
  { url, resources, ...owner }: EndpointValues & Owner,
  once: string,
): Done<ShownSecret> {
  const key = await secretsKey(ctx);
  if (key === null) return refuse({ field: null, code: 'KEY_MISSING' });
  const existing = await existingRecords(ctx, sources, owner, resources);
  const at = ctx.now();
  const [id, salt, mandateId] = [newId(at), newSecret(), owner.mandate.id];
  const secret = secretOf(key, salt);
  return runAction<ShownSecret, Refusal>(ctx, {
    allowed,
    once,
    constraints,
    events: { event: 'webhook.created', subject: endpointSubject(id), data: { resources: [...resources] } },
    work: async (tx) => {
      await sql`select pg_advisory_xact_lock(hashtext('people.webhook_endpoint'), hashtext(${mandateId}))`.execute(
        tx,
      );
      const { rows } = await sql`select from people.webhook_endpoint where mandate_id = ${mandateId}`.execute(
        tx,
      );
      if (rows.length >= endpointsPerMandateMax) return refuse({ field: null, code: 'TOO_MANY' });
      await sql`insert into people.webhook_endpoint (id, person_id, mandate_id, url, state, salt, secret_hash, not_before, created_at)
        values (${id}, ${owner.personId}, ${mandateId}, ${url}, 'active', ${salt}, ${sha256(secret)}, ${at}, ${at})`.execute(
        tx,
      );
      await subscribe(tx, id, existing);
      return ok({ id, secret });
    },
  });
}

export async function editEndpoint(
  ctx: Ctx,
  sources: WebhookSources,
  endpoint: Endpoint,
  { url, resources, once }: EndpointValues & { readonly once: string },
): Done {
  const { id } = endpoint;
  const added = resources.filter((one) => endpoint.subscriptions[one] === undefined);
  const existing = await existingRecords(ctx, sources, endpoint, added);
  return change(ctx, { id, event: 'webhook.edited', once }, async (tx) => {
    await sql`update people.webhook_endpoint set url = ${url} where id = ${id}`.execute(tx);
    await sql`delete from people.webhook_subscription
      where endpoint_id = ${id} and resource <> all(${resources}::text[])`.execute(tx);
    await subscribe(tx, id, existing);
    if (url !== endpoint.url) await retryNow(tx, id, ctx.now());
    return ok(null);
  });
}

/** The owner has corrected something: past failures are forgotten, and what waits leaves at once. */
async function retryNow(tx: Tx, id: string, at: Date): Promise<void> {
  await sql`update people.webhook_endpoint set not_before = ${at}, failing_since = null, warned_at = null
    where id = ${id}`.execute(tx);
  await sql`update people.outbox_webhook set next_attempt_at = ${at} where endpoint_id = ${id} and state = 'waiting'`.execute(
    tx,
  );
}

export async function replaceSecret(ctx: Ctx, id: string, once: string): Done<ShownSecret> {
  const key = await secretsKey(ctx);
  if (key === null) return refuse({ field: null, code: 'KEY_MISSING' });
  const salt = newSecret();
  const secret = secretOf(key, salt);
  return change(ctx, { id, event: 'webhook.secret_replaced', once }, async (tx) => {
    await sql`update people.webhook_endpoint set salt = ${salt}, secret_hash = ${sha256(secret)}, former_salt = salt,
      former_until = ${new Date(ctx.now().getTime() + formerSecretMs)} where id = ${id}`.execute(tx);
    return ok({ id, secret });
  });
}

export function pauseEndpoint(ctx: Ctx, id: string, once: string): Done {
  return change(ctx, { id, event: 'webhook.paused', once }, async (tx) => {
    await sql`update people.webhook_endpoint set state = 'paused' where id = ${id}`.execute(tx);
    return ok(null);
  });
}

export function resumeEndpoint(ctx: Ctx, id: string, once: string): Done {
  return change(ctx, { id, event: 'webhook.resumed', once }, async (tx) => {
    await sql`update people.webhook_endpoint set state = 'active' where id = ${id}`.execute(tx);
    await retryNow(tx, id, ctx.now());
    return ok(null);
  });
}

export function deleteEndpoint(ctx: Ctx, id: string, once: string): Done {
  return change(ctx, { id, event: 'webhook.deleted', once }, async (tx) => {
    await sql`delete from people.webhook_endpoint where id = ${id}`.execute(tx);
    return ok(null);
  });
}

export function sendTest(ctx: Ctx, id: string, once: string): Done {
  return change<null>(ctx, { id, event: 'webhook.tested', once }, async (tx, state) => {
    if (state !== 'active') return refuse({ field: null, code: 'NOT_ACTIVE' });
    const createdAt = ctx.now();
    await sql`update people.webhook_endpoint set not_before = ${createdAt} where id = ${id}`.execute(tx);
    await addWebhooks(tx, id, [{ type: testType, resource: null, recordId: id, identifiers: {}, createdAt }]);
    return ok(null);
  });
}

/** Queues these webhooks again, with their ids and a full set of attempts. One that is being sent is left alone. Answers how many. */
export async function replayWebhooks(
  ctx: Ctx,
  deliveries: readonly { readonly id: string; readonly endpointId: string }[],
  once: string,
): Done<number> {
  const at = ctx.now();
  const endpointIds = [...new Set(deliveries.map((one) => one.endpointId))];
  const ids = deliveries.map((one) => one.id);
  return runAction<number, Refusal>(ctx, {
    allowed,
    once,
    events: endpointIds.map((id) => ({ event: 'webhook.replayed', subject: endpointSubject(id) })),
    work: async (tx) => {
      await sql`update people.webhook_endpoint set not_before = ${at} where ${among('id', endpointIds)}`.execute(
        tx,
      );
      const { rows } =
        await sql`update people.outbox_webhook set state = 'waiting', attempts = 0, next_attempt_at = ${at}
        where ${among('id', ids)} and state <> 'sending' returning id`.execute(tx);
      return ok(rows.length);
    },
  });
}
