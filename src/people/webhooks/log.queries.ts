import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { among } from '#kit/db/parameters.ts';
import type { Slice } from '#kit/lists/list.ts';
import type { DeliveryState, Failure } from './delivery.rules.ts';

/** `retrying`: it failed, and will be tried again. */
export type LogState = Exclude<DeliveryState, 'sending'> | 'retrying';

export interface Delivery {
  readonly id: string;
  readonly endpointId: string;
  readonly type: string;
  readonly recordId: string;
  readonly createdAt: Date;
  readonly state: LogState;
  readonly attempts: number;
  readonly attemptedAt: Date | null;
  /** Null when no attempt is planned. */
  readonly nextAttemptAt: Date | null;
  readonly status: number | null;
  readonly failure: Failure | null;
}

export interface LogFilter {
  readonly endpointIds: readonly string[];
  /** Each of these is ignored when empty. */
  readonly states: readonly string[];
  readonly types: readonly string[];
  readonly search: string;
}

const logState: RawBuilder<LogState> = sql`case when w.state in ('sent', 'given_up') then w.state
  when w.attempts > 0 and w.attempted_at is not null then 'retrying' else 'waiting' end`;

/** Newest first. */
export async function readDeliveries(
  { db }: Pick<Ctx, 'db'>,
  { endpointIds, states, types, search }: LogFilter,
  slice: Slice | null,
): Promise<{ rows: Delivery[]; total: number }> {
  const kept = sql`${among('w.endpoint_id', endpointIds)}
    and (${states.length === 0} or ${logState} = any(${states}::text[])) and (${types.length === 0} or w.type = any(${types}::text[]))
    ${search === '' ? sql`` : sql`and strpos(concat_ws(' ', w.id, w.type, w.record_id), lower(${search})) > 0`}`;
  const { rows } = await sql<Delivery & { total: number }>`
    select w.id, w.endpoint_id as "endpointId", w.type, w.record_id as "recordId", w.created_at as "createdAt",
      ${logState} as state, w.attempts, w.attempted_at as "attemptedAt", w.status, w.failure,
      case when w.state = 'waiting' and e.state = 'active' then greatest(w.next_attempt_at, e.not_before) end as "nextAttemptAt",
      (select count(*)::int from people.outbox_webhook as w where ${kept}) as total
    from people.outbox_webhook as w join people.webhook_endpoint as e on e.id = w.endpoint_id
    where ${kept} order by w.rank desc limit ${slice?.limit ?? null} offset ${slice?.offset ?? 0}`.execute(
    db,
  );
  return { rows, total: rows[0]?.total ?? 0 };
}

export async function endpointOfDelivery({ db }: Pick<Ctx, 'db'>, id: string): Promise<string | null> {
  const { rows } = await sql<{ id: string }>`
    select endpoint_id as id from people.outbox_webhook where id = ${id}`.execute(db);
  return rows[0]?.id ?? null;
}
