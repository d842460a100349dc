// Events are found after the fact, by comparing the records that an owner may read with those that the endpoint knows of.
// So no write pays for webhooks, no way of writing is missed, and a crash only delays an event.
import { sql } from 'kysely';
import { journalState, latestIn } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Log } from '#kit/ui/handle.ts';
import { type Endpoint, knownVersions, ownerOf, type WebhookSources } from './queries.ts';
import { announcesDeletion, type Change, changesBetween, type Resource, resources } from './rules.ts';
import { addWebhooks, storeVersions } from './writes.ts';

/** Where this process stands with one subscription. */
interface Progress {
  revision: string;
  readonly known: Map<string, string>;
  /** The journal row and the day of the last comparison. */
  position: string | null;
}

/** Pages get the database between two batches. */
const batchSize = 250;

/** Answers a function that queues the events of these endpoints. While the journal has nothing new for a resource, it is not read. */
export function changeWatcher(
  ctx: Ctx,
  sources: WebhookSources,
  log: Log,
): (endpoints: readonly Endpoint[]) => Promise<void> {
  let progress = new Map<string, Progress>();

  const follow = async (
    endpoint: Endpoint,
    resource: Resource,
    own: Progress,
    position: string,
  ): Promise<void> => {
    if (own.position === position) return;
    const changes = changesBetween(own.known, await sources[resource].read(ctx, ownerOf(endpoint)));
    for (let from = 0; from < changes.length; from += batchSize)
      if (!(await queueChanges(ctx, endpoint.id, resource, own, changes.slice(from, from + batchSize))))
        return;
    own.position = position;
  };

  return async (endpoints) => {
    const before = progress;
    progress = new Map();
    if (endpoints.length === 0) return;
    // Read before the records, so that a write in between is seen at the next turn.
    const state = await journalState(ctx);
    for (const endpoint of endpoints)
      for (const resource of resources) {
        const revision = endpoint.subscriptions[resource];
        if (revision === undefined) continue;
        const key = `${endpoint.id} ${resource}`;
        const kept = before.get(key);
        const own =
          kept?.revision === revision
            ? kept
            : { revision, known: await knownVersions(ctx, endpoint.id, resource), position: null };
        progress.set(key, own);
        const position = `${latestIn(state, sources[resource].dependsOn)?.hash} ${civilDay(ctx.now())}`;
        await follow(endpoint, resource, own, position).catch((error: unknown) =>
          log({ level: 'error', part: 'webhooks', endpointId: endpoint.id, resource, error: String(error) }),
        );
      }
  };
}

/** Queues the events and stores the new versions together. False when another process came first, or the subscription is gone. */
async function queueChanges(
  ctx: Ctx,
  endpointId: string,
  resource: Resource,
  progress: Progress,
  changes: readonly Change[],
): Promise<boolean> {
  const revision = crypto.randomUUID();
  const subscription = sql`endpoint_id = ${endpointId} and resource = ${resource}`;
  const stored = changes.flatMap(({ id, version }) => (version === null ? [] : { id, version }));
  const gone = changes.flatMap(({ id, version }) => (version === null ? id : []));
  const events = changes
    .filter(({ verb }) => verb !== 'deleted' || announcesDeletion(resource))
    .map(({ verb, id, identifiers = {} }) => ({
      type: `${resource}.${verb}`,
      resource,
      recordId: id,
      identifiers,
      createdAt: ctx.now(),
    }));
  const done = await record<null, 'OUTDATED'>(ctx, [], async (tx) => {
    // The endpoint's row first, as when it is edited or deleted.
    await sql`select from people.webhook_endpoint where id = ${endpointId} for key share`.execute(tx);
    const { rows } = await sql`update people.webhook_subscription set revision = ${revision}
      where ${subscription} and revision = ${progress.revision} returning resource`.execute(tx);
    if (rows.length === 0) return refuse('OUTDATED');
    await storeVersions(tx, endpointId, resource, stored);
    if (gone.length > 0) {
      const those = sql`${subscription} and record_id = any(${gone}::text[])`;
      await sql`delete from people.webhook_record where ${those}`.execute(tx);
      if (!announcesDeletion(resource))
        await sql`delete from people.outbox_webhook where ${those}`.execute(tx);
    }
    await addWebhooks(tx, endpointId, events);
    return ok(null);
  });
  if (!done.ok) return false;
  progress.revision = revision;
  for (const { id, version } of stored) progress.known.set(id, version);
  for (const id of gone) progress.known.delete(id);
  return true;
}
