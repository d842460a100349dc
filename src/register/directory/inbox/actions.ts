// Keeps each decision with what undoes it, in the transaction of the origin's own action.

import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { recordAsOne } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { undoDays } from '#people/public.ts';
import { restoreChoices, showValues, withdrawValues } from '#register/actors/actors/values.actions.ts';
import type { EnteredValue } from '#register/actors/actors/values.queries.ts';
import { owned, territoryOf } from '#register/actors/core/territory.queries.ts';
import {
  actingOf,
  editors,
  openWriter,
  type Requester,
  type Writer,
} from '#register/team-table/table/change.actions.ts';
import type { Decision } from './decision.rules.ts';
import { decisionOn } from './queries.ts';

export type Done<Value> = Promise<Result<Value, FormRefusal<string>>>;

export interface Decided<Receipt> {
  /** Stored as JSON, and given back to undo the decision. */
  readonly receipt: Receipt;
  /** The change that holds the values corrected by the team. */
  readonly amendmentId?: string | null;
  /** The accepted values in whose place the organisation's page still shows another source's, or the companies that a request did not reach. */
  readonly notShown?: readonly Said[];
  /** What was decided, if it is only a part of the item. */
  readonly name?: string;
  /** The ids of the items that still wait. */
  readonly leftIds?: readonly string[];
}

class Refused extends Error {
  readonly refusals: readonly FormRefusal<string>[];

  constructor(refusals: readonly FormRefusal<string>[]) {
    super('refused');
    this.refusals = refusals;
  }
}

/** Runs several actions under the register's lock. If `work` refuses, none of them is kept. */
async function together<Value>(
  requester: Requester,
  work: (ctx: Ctx, writer: Writer) => Done<Value>,
): Done<Value> {
  try {
    return await recordAsOne(requester.ctx, async (ctx, tx) => {
      const done = await work(ctx, await openWriter(tx, requester));
      if (!done.ok) throw new Refused(done.refusals);
      return done;
    });
  } catch (error) {
    if (error instanceof Refused) return { ok: false, refusals: error.refusals };
    throw error;
  }
}

export interface DecidedItem {
  readonly id: string;
  readonly key: string;
  readonly name: string;
}

interface NewDecision extends Pick<Decision, 'batch' | 'origin' | 'verdict' | 'reason' | 'subject'> {
  readonly items: readonly DecidedItem[];
  /** The `lastRank` from before the items were read: a later decision on one of them is a colleague's. */
  readonly seenRank: number;
}

const namesMax = 50;

/** Answers the items that it covers. */
export function recordDecision(
  requester: Requester,
  { batch, origin, verdict, reason, subject, items, seenRank }: NewDecision,
  decide: (ctx: Ctx) => Done<Decided<unknown>>,
): Done<readonly DecidedItem[]> {
  return together(requester, async (ctx, writer) => {
    const keysOf = (some: readonly DecidedItem[]): string[] => some.map((one) => one.key);
    if (await decisionOn(writer, keysOf(items), seenRank)) return refuse('NO_LONGER_WAITING');
    const done = await decide(ctx);
    if (!done.ok) return done;
    const { receipt, amendmentId = null, notShown = [], name, leftIds } = done.value;
    const left = new Set(leftIds);
    const covered = items.filter((one) => !left.has(one.id));
    const names = [...new Set(covered.map((one) => name ?? one.name))].slice(0, namesMax);
    await sql`insert into register.inbox_decision
        (id, territory_id, batch, origin, verdict, reason, keys, names, subject, receipt, amendment_id, at, mandate_id, kept)
      values (${newId(writer.at)}, ${territoryOf(writer)}, ${batch}, ${origin}, ${verdict}, ${reason}, ${keysOf(covered)}::text[],
        ${names}::text[], ${JSON.stringify(subject)}::jsonb, ${JSON.stringify(receipt)}::jsonb, ${amendmentId}, ${writer.at},
        ${writer.acting.id}, ${JSON.stringify(notShown)}::jsonb)`.execute(writer.db);
    return ok(covered);
  });
}

export interface Undone {
  /** What had changed since, and was left alone. */
  readonly kept?: readonly Said[];
  /** The item's id, if it waits again under another one. */
  readonly id?: string;
}

interface Stored {
  readonly receipt: unknown;
  readonly amendmentId: string | null;
}

/** Undoing twice does nothing the second time. */
export function recordUndo(
  requester: Requester,
  { id, batch }: Pick<Decision, 'id' | 'batch'>,
  undo: (ctx: Ctx, stored: Stored) => Done<Undone>,
): Done<Undone> {
  return together(requester, async (ctx, writer) => {
    const { rows } =
      await sql<Stored>`select receipt, amendment_id as "amendmentId" from register.inbox_decision
      where id = ${id}::uuid and ${owned(writer)} and undone_at is null`.execute(writer.db);
    if (!rows[0]) return refuse('ALREADY_DONE');
    const done = await undo(ctx, rows[0]);
    if (!done.ok) return done;
    await sql`update register.inbox_decision set undone_at = ${writer.at}, undone_by = ${writer.acting.id}, undo_batch = ${batch},
      kept = ${JSON.stringify(done.value.kept ?? [])}::jsonb where id = ${id}::uuid`.execute(writer.db);
    return done;
  });
}

/** Withdraws accepted values that the team is about to correct. */
export async function withdrawCorrected(
  requester: Requester,
  values: readonly EnteredValue[],
): Promise<void> {
  await runAction<null>(requester.ctx, {
    allowed: editors,
    once: null,
    events: [],
    work: async (tx) => {
      const [ids, mandateId, at] = [
        values.map((one) => one.valueId),
        actingOf(requester).id,
        requester.ctx.now(),
      ];
      await restoreChoices(tx, ids, mandateId, at);
      await withdrawValues(tx, ids, mandateId, at);
      await showValues(
        tx,
        values.map((one) => one.actorId),
      );
      return ok(null);
    },
  });
}

/** In every territory, deletes the decisions that can no longer be undone. */
export async function expireDecisions(ctx: Ctx): Promise<void> {
  await runAction<number, never>(ctx, {
    allowed: editors,
    once: null,
    events: (count) =>
      count === 0 ? [] : { event: 'decisions.expired', subject: 'register/inbox', data: { count } },
    work: async (tx) => {
      const { numAffectedRows } = await sql`delete from register.inbox_decision
        where at < ${ctx.now()}::timestamptz - make_interval(days => ${undoDays})`.execute(tx);
      return ok(Number(numAffectedRows));
    },
  });
}
