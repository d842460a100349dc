import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Mandate, Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { among } from '#kit/db/parameters.ts';
import { demoAccount } from '../core/demo.queries.ts';
import type { EndpointState, Resource, WatchedRecord } from './rules.ts';

type Reader = Pick<Ctx, 'db' | 'now'>;

/** How to read the records of one resource. `app/` passes these in, since they belong to higher modules. */
export interface WebhookSource {
  /** The journal subjects (`module` or `module/kind`) whose rows can change the records, or who may read them. */
  readonly dependsOn: readonly string[];
  /** Every record that this viewer may read. */
  read(ctx: Ctx, viewer: Viewer): Promise<readonly WatchedRecord[]>;
}

export type WebhookSources = Readonly<Record<Resource, WebhookSource>>;

export interface Endpoint {
  readonly id: string;
  readonly url: string;
  readonly state: EndpointState;
  readonly personId: string;
  readonly mandate: Mandate;
  /** The revision of each resource that it follows. */
  readonly subscriptions: Readonly<Partial<Record<Resource, string>>>;
  readonly failingSince: Date | null;
  /** It has failed for long enough to tell its owner. */
  readonly isFailing: boolean;
}

/** The owner, with the endpoint's mandate and no other. */
export function ownerOf({ personId, mandate }: Pick<Endpoint, 'personId' | 'mandate'>): Viewer {
  return { personId, name: null, acting: mandate, mandates: [mandate] };
}

/** SQL condition on the `people.mandate` row named `m`. */
export function isInForce(now: Date): RawBuilder<boolean> {
  const today = civilDay(now);
  return sql`(m.starts_on <= ${today} and (m.ends_on is null or m.ends_on > ${today}))`;
}

async function endpointsWhere(ctx: Reader, condition: RawBuilder<boolean>): Promise<Endpoint[]> {
  const { rows } = await sql<Endpoint>`
    select e.id, e.url, e.state, e.person_id as "personId", e.failing_since as "failingSince",
      e.warned_at is not null as "isFailing",
      jsonb_build_object('id', m.id, 'role', m.role, 'organisationId', o.id, 'organisationSlug', o.slug,
        'organisationName', o.name) as mandate,
      (select coalesce(jsonb_object_agg(resource, revision), '{}') from people.webhook_subscription
        where endpoint_id = e.id) as subscriptions
    from people.webhook_endpoint as e join people.mandate as m on m.id = e.mandate_id
    join people.organisation as o on o.id = m.organisation_id
    where ${isInForce(ctx.now())} and ${condition} order by e.created_at, e.url`.execute(ctx.db);
  return rows;
}

export function endpointsOf(ctx: Reader, mandates: readonly Mandate[]): Promise<Endpoint[]> {
  const ids = mandates.map((one) => one.id);
  return endpointsWhere(ctx, among('e.mandate_id', ids));
}

/** The endpoints whose mandate is in force, paused ones included. */
export async function endpointsInForce(ctx: Reader, withDemoAccounts: boolean): Promise<Endpoint[]> {
  // Most instances have none, and this is asked every few seconds.
  if ((await sql`select from people.webhook_endpoint limit 1`.execute(ctx.db)).rows.length === 0) return [];
  const isReal = sql<boolean>`not (select ${demoAccount('owner')} from people.person as owner where owner.id = m.person_id)`;
  return endpointsWhere(ctx, withDemoAccounts ? sql`true` : isReal);
}

/** The version of each record that an endpoint knows of, by id. */
export async function knownVersions(
  { db }: Reader,
  endpointId: string,
  resource: Resource,
): Promise<Map<string, string>> {
  const { rows } = await sql<{ id: string; version: string }>`
    select record_id as id, version from people.webhook_record
    where endpoint_id = ${endpointId} and resource = ${resource}`.execute(db);
  return new Map(rows.map((row) => [row.id, row.version]));
}

/** SQL condition on the webhook `w` and its endpoint `e`. It takes in the attempts that a crash interrupted. */
export function isDue(now: Date): RawBuilder<boolean> {
  return sql`(e.state = 'active' and e.not_before <= ${now}
    and w.state in ('waiting', 'sending') and w.next_attempt_at <= ${now})`;
}

/** Those of these endpoints that have something to send. */
export async function dueEndpoints(ctx: Reader, endpoints: readonly Endpoint[]): Promise<Endpoint[]> {
  if (endpoints.length === 0) return [];
  const { rows } = await sql<{ id: string }>`
    select id from people.webhook_endpoint as e
    where exists (select from people.outbox_webhook as w where w.endpoint_id = e.id and ${isDue(ctx.now())})`.execute(
    ctx.db,
  );
  return endpoints.filter((one) => rows.some((row) => row.id === one.id));
}
