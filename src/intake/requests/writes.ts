// The caller holds the lock of the application.
import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import {
  isMessage,
  type NewRequest,
  type RequestReason,
  type RequestStore,
  type RequestTables,
  type Resolution,
  type TurnKind,
  tablesOf,
} from './rules.ts';

interface NewTurn {
  readonly kind: TurnKind;
  readonly said: string;
  readonly version?: number;
  readonly due?: string | null;
}

interface Closing {
  readonly resolution: Resolution;
  /** Without `reason` or `requestId`, every open request is closed. */
  readonly reason?: RequestReason;
  readonly requestId?: string;
  readonly said?: string;
}

export interface RequestWrites {
  /** Adds requests with their first message, numbered after the existing ones. */
  storeRequests(
    tx: Tx,
    at: Date,
    viewer: Viewer,
    ownerId: string,
    requests: readonly NewRequest[],
  ): Promise<readonly { readonly id: string; readonly number: number }[]>;
  /** Adds a message. It does not change the request's state. */
  addTurn(tx: Tx, at: Date, viewer: Viewer, requestId: string, turn: NewTurn): Promise<void>;
  /** Sets whose turn it is, and the deadline if one is given. */
  turnRequest(
    tx: Tx,
    requestId: string,
    state: 'asked' | 'promised' | 'answered',
    due?: string | null,
  ): Promise<void>;
  /** A deadline job passes `clock`, and adds no message. */
  resolveRequests(tx: Tx, at: Date, viewer: Viewer | 'clock', ownerId: string, how: Closing): Promise<void>;
}

/** The tables that hold this request. */
async function tablesHolding(tx: Tx, store: RequestStore, requestId: string): Promise<RequestTables> {
  if (!store.earlier) return store;
  const { rows } =
    await sql`select from ${sql.id(store.earlier.schema, 'request')} where id = ${requestId}`.execute(tx);
  return rows.length > 0 ? store.earlier : store;
}

/** The writes on one kind's requests. */
export function requestWrites(store: RequestStore): RequestWrites {
  const addTurn: RequestWrites['addTurn'] = async (tx, at, viewer, requestId, turn) => {
    const turns = sql.id((await tablesHolding(tx, store, requestId)).schema, 'request_turn');
    await sql`
      insert into ${turns} (id, request_id, number, kind, said, version, due, at, person_id, mandate_id)
      values (${newId(at)}, ${requestId}, (select coalesce(max(number), 0) + 1 from ${turns} where request_id = ${requestId}),
        ${turn.kind}, ${turn.said}, ${turn.version ?? null}, ${turn.due ?? null}, ${at}, ${sql.join(authorOf(viewer))})`.execute(
      tx,
    );
  };
  return {
    addTurn,
    storeRequests: async (tx, at, viewer, ownerId, asked) => {
      const lastNumbers = tablesOf(store).map(
        ({ schema, ownerColumn }) =>
          sql`(select max(number) from ${sql.id(schema, 'request')} where ${sql.id(ownerColumn)} = ${ownerId})`,
      );
      const made: { id: string; number: number }[] = [];
      for (const { reason, item, about, clock, said, due } of asked) {
        const isByApplicant = isMessage({ reason });
        const { rows } = await sql<{ id: string; number: number }>`
          insert into ${sql.id(store.schema, 'request')}
            (id, ${sql.id(store.ownerColumn)}, number, reason, item, about, clock, state, due, at, person_id, mandate_id)
          values (${newId(at)}, ${ownerId}, greatest(0, ${sql.join(lastNumbers)}) + 1,
            ${reason}, ${item}, ${about}, ${clock}, ${isByApplicant ? 'answered' : 'asked'}, ${due}, ${at}, ${sql.join(authorOf(viewer))})
          returning id, number`.execute(tx);
        const request = present(rows[0], 'the request was inserted');
        await addTurn(tx, at, viewer, request.id, { kind: isByApplicant ? 'explained' : 'asked', said, due });
        made.push(request);
      }
      return made;
    },
    turnRequest: async (tx, requestId, state, due) => {
      const requests = sql.id((await tablesHolding(tx, store, requestId)).schema, 'request');
      const deadline = due === undefined ? sql`due` : due;
      await sql`update ${requests} set state = ${state}, due = ${deadline} where id = ${requestId}`.execute(
        tx,
      );
    },
    resolveRequests: async (tx, at, viewer, ownerId, how) => {
      for (const { schema, ownerColumn } of tablesOf(store)) {
        const { rows } = await sql<{ id: string }>`
          update ${sql.id(schema, 'request')} set state = 'resolved', resolution = ${how.resolution}, resolved_at = ${at}
          where ${sql.id(ownerColumn)} = ${ownerId} and state <> 'resolved'
            and reason = ${how.reason ?? sql`reason`} and id = ${how.requestId ?? sql`id`}
          returning id`.execute(tx);
        if (viewer === 'clock') continue;
        for (const { id } of rows)
          await addTurn(tx, at, viewer, id, { kind: 'resolved', said: how.said ?? '' });
      }
    },
  };
}

function authorOf({ personId, acting }: Viewer): string[] {
  return [present(personId, 'a message has an author'), present(acting, 'a message has a mandate').id];
}
