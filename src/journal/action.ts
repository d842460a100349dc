import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { shareConnection, type Tx } from '#kit/db/database.ts';
import { admits, type Gate } from '#kit/http/route.ts';
import { Stop } from '#kit/http/stop.ts';
import { claimEachOnce, claimOnce, keysOf, onceConstraint, servedAnotherForm } from './once.ts';
import { type Events, record, recordAsOne } from './record.ts';

// biome-ignore lint/performance/noBarrelFile: actions take their keys from the file that runs them.
export { contentHash, keyWithContent } from '#kit/forms/submission-keys.ts';

/** The refusal of a submission whose idempotency key was already used. */
export interface Repeated<Code extends string = 'ALREADY_DONE'> {
  readonly field: null;
  readonly code: Code;
}

export interface Action<Done, Refusal, Locked> {
  /** Who may, written as for a route. Rights over one record are checked by `lock` or `work`, which throw `Stop`. */
  readonly allowed: Gate;
  /** The idempotency key: a second submission with it is refused. Null where repeating the action does no harm. */
  readonly once: string | null;
  /** It may take seconds: other requests can read meanwhile, on the embedded database too. See `shareConnection`. A job's actions all are. */
  readonly isLong?: boolean;
  /** It has no key and no `constraints`, and writes nothing before a refusal: an enclosing transaction needs no savepoint. */
  readonly refusesBeforeWriting?: boolean;
  /** Takes the row locks that must be held before the key is claimed. `work` gets its result. */
  readonly lock?: (tx: Tx) => Promise<Locked>;
  readonly work: (tx: Tx, locked: Locked) => Promise<Result<Done, Refusal>>;
  readonly events: Events<Done>;
  /** The refusal that each violated constraint means. */
  readonly constraints?: Readonly<Record<string, Refusal>>;
}

/** An action whose key may not be used again with other content, as for money. */
export interface StrictAction<Done, Refusal, Locked> extends Action<Done, Refusal, Locked> {
  readonly once: string;
  /** From `contentHash`. */
  readonly content: string;
}

/**
 * Runs what a person asked for: permission, transaction, idempotency key, work, journal. The key is claimed before the
 * work, so a form sent twice is told that it is done and is not refused for its own effect.
 */
export function runAction<Done, Refusal = never, Locked = undefined>(
  ctx: Ctx,
  action: Action<Done, Refusal, Locked> & { readonly once: null },
): Promise<Result<Done, Refusal>>;
export function runAction<Done, Refusal = never, Locked = undefined>(
  ctx: Ctx,
  action: StrictAction<Done, Refusal, Locked>,
): Promise<Result<Done, Refusal | Repeated<'ALREADY_DONE' | 'KEY_REUSED'>>>;
export function runAction<Done, Refusal = never, Locked = undefined>(
  ctx: Ctx,
  action: Action<Done, Refusal, Locked>,
): Promise<Result<Done, Refusal | Repeated>>;
export async function runAction<Done, Refusal, Locked>(
  ctx: Ctx,
  action: Action<Done, Refusal, Locked> & { readonly content?: string },
): Promise<Result<Done, Refusal | Repeated<string>>> {
  const { allowed, once, content } = action;
  if (ctx.requester && !admits(allowed, ctx.requester))
    throw new Stop((allowed.kind === 'permission' && allowed.others) || 'FORBIDDEN');
  const work = async (tx: Tx): Promise<Result<Done, Refusal | Repeated<string>>> => {
    if (action.isLong) await shareConnection(tx);
    const locked = (await action.lock?.(tx)) as Locked;
    if (once !== null && content !== undefined) {
      const code = await claimWithContent(tx, once, content, ctx.now());
      if (code) return refuse({ field: null, code });
    } else if (once !== null) await claimOnce(tx, once, ctx.now());
    return action.work(tx, locked);
  };
  const repeated: Repeated = { field: null, code: 'ALREADY_DONE' };
  const constraints = { [onceConstraint]: repeated, ...action.constraints };
  return record(ctx, action.events, work, constraints, action.refusesBeforeWriting);
}

/** How many rows changed, or each refusal with its row. */
export type EachResult<Row, Refusal> = Result<number, { readonly row: Row; readonly refusal: Refusal }>;

class SomeRefused extends Error {}

/** Runs a one-record action on each row, in one transaction: if a row is refused, none changes. */
export async function runForEach<Row, Refusal>(
  ctx: Ctx,
  rows: readonly Row[],
  action: (ctx: Ctx, row: Row) => Promise<Result<unknown, Refusal>>,
  { isLong }: Pick<Action<unknown, Refusal, never>, 'isLong'> = {},
): Promise<EachResult<Row, Refusal>> {
  if (rows.length === 0) return ok(0);
  const refusals: { row: Row; refusal: Refusal }[] = [];
  try {
    return await recordAsOne(ctx, async (joined, tx) => {
      if (isLong) await shareConnection(tx);
      for (const row of rows) {
        const done = await action(joined, row);
        if (!done.ok) refusals.push(...done.refusals.map((refusal) => ({ row, refusal })));
      }
      if (refusals.length > 0) throw new SomeRefused();
      return ok(rows.length);
    });
  } catch (error) {
    if (error instanceof SomeRefused) return refuse(...refusals);
    throw error;
  }
}

async function claimWithContent(tx: Tx, once: string, content: string, at: Date): Promise<string | null> {
  const free = await claimEachOnce(tx, new Map(keysOf({ once, print: content }).map((key) => [key, at])));
  if (free.has(once)) return null;
  return free.size > 0 || (await servedAnotherForm(tx, once)) ? 'KEY_REUSED' : 'ALREADY_DONE';
}
