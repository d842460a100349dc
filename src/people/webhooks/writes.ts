import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import type { Resource, WatchedRecord, WebhookEvent } from './rules.ts';

/** Puts events in the outbox, in this order. */
export async function addWebhooks(
  tx: Tx,
  endpointId: string,
  events: readonly WebhookEvent[],
): Promise<void> {
  const rows = events.map((one) => ({ ...one, id: newId(one.createdAt) }));
  await sql`
    insert into people.outbox_webhook (id, endpoint_id, resource, type, record_id, identifiers, created_at, state, attempts, next_attempt_at)
    select id, ${endpointId}, resource, type, "recordId", identifiers, "createdAt", 'waiting', 0, "createdAt"
    from jsonb_to_recordset(${rowsAsJson(rows)}::jsonb)
      as given (id uuid, resource text, type text, "recordId" text, identifiers jsonb, "createdAt" timestamptz)`.execute(
    tx,
  );
}

export async function storeVersions(
  tx: Tx,
  endpointId: string,
  resource: Resource,
  records: readonly Pick<WatchedRecord, 'id' | 'version'>[],
): Promise<void> {
  await sql`
    insert into people.webhook_record (endpoint_id, resource, record_id, version)
    select ${endpointId}, ${resource}, id, version from jsonb_to_recordset(${rowsAsJson(records)}::jsonb) as given (id text, version text)
    on conflict (endpoint_id, resource, record_id) do update set version = excluded.version`.execute(tx);
}
