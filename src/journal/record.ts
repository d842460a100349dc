import { sql } from 'kysely';
import { assert, ok, type Result, refuse } from '#kit/base/result.ts';
import type { Author, Ctx } from '#kit/context/ctx.ts';
import type { RunningJob } from '#kit/context/running-job.ts';
import { prepared } from '#kit/db/connection.ts';
import { interruptOn, readOnly, sendAhead, shareConnection, type Tx, transact } from '#kit/db/database.ts';
import { DatabaseUnavailable, violatedConstraint } from '#kit/db/database-error.ts';
import { type Json, signedEntry, withholdsAuthor } from './chain.rules.ts';
import { noteForm } from './once.ts';

/** An act as the journal keeps it. `event` is `noun.participle`; `subject` is `module/thing/<id>`; `data` names people by id only. */
export interface JournalEvent {
  readonly event: string;
  readonly subject: string;
  readonly data?: Json;
  /** What open pages are told after the commit; the subject, when it says nothing else. */
  readonly topic?: string;
}

type Work<T, R> = (tx: Tx) => Promise<Result<T, R>>;
export type Events<T> =
  JournalEvent | readonly JournalEvent[] | ((value: T) => JournalEvent | readonly JournalEvent[]);

/**
 * The door to a writing transaction (with `record-together.ts`, for acts that come by the hundred): runs `work`, and when it does not refuse, writes the journal rows in the same
 * transaction, signed by `ctx.author` at `ctx.now()`, then tells the open pages. A refusal rolls everything back.
 * `constraints` gives the refusal that a violated constraint means: uniqueness is never checked by looking first.
 */
export async function record<T, R>(
  ctx: Ctx,
  events: Events<T>,
  work: Work<T, R>,
  constraints: Readonly<Record<string, R>> = {},
  refusesBeforeWriting = false,
): Promise<Result<T, R>> {
  const outer = enclosing.get(ctx.db);
  if (outer) return recordInside(outer, events, work, constraints, !refusesBeforeWriting);
  const rolledBack: { result: Result<T, R> | null } = { result: null };
  let touched: ReadonlySet<string> = new Set();
  if (ctx.job) ctx.job.transaction = 'asked';
  try {
    const result = await transact(ctx.writer, async (tx) => {
      if (ctx.job) await beginInJob(tx, ctx.job);
      noteForm(tx, ctx.formAddress);
      authors.set(tx.getExecutor(), ctx.author);
      await ctx.beforeWrite?.(tx);
      const done = await work(tx);
      if (!done.ok) {
        rolledBack.result = done;
        throw new RolledBack();
      }
      const given = typeof events === 'function' ? events(done.value) : events;
      const list: readonly JournalEvent[] = Array.isArray(given) ? given : [given];
      const signature = { author: ctx.author, at: ctx.now() };
      const signed = list.map((event) => ({ ...signature, event }));
      touched = await append(tx, signed, signature, ctx.live);
      return done;
    });
    for (const subject of touched) ctx.live.publish(subject, true);
    ctx.afterWrite?.();
    return result;
  } catch (error) {
    if (error instanceof RolledBack && rolledBack.result) return rolledBack.result;
    // The commit may have gone through unacknowledged, and sending it again would tell nobody.
    if (error instanceof DatabaseUnavailable) for (const subject of touched) ctx.live.publish(subject);
    const constraint = violatedConstraint(error);
    const meaning = constraint === null ? undefined : constraints[constraint];
    if (meaning !== undefined) return refuse(meaning);
    throw error;
  }
}

class RolledBack extends Error {}

async function beginInJob(tx: Tx, job: RunningJob): Promise<void> {
  job.transaction = 'begun';
  await interruptOn(tx, job.signal);
  if (job.isLong) await shareConnection(tx);
}

const authors = new WeakMap<object, Author>();

/** Who signs this transaction. Null in one that several authors share. */
export function authorOf(tx: Tx): Author | null {
  return authors.get(tx.getExecutor()) ?? null;
}

interface Enclosing {
  readonly tx: Tx;
  readonly events: JournalEvent[];
}

const enclosing = new WeakMap<object, Enclosing>();

/**
 * Runs several actions of one author as one transaction. `work` gets a context that reads in it, and whose actions join it: one
 * that is refused is undone alone. If `work` throws, they all are.
 */
export async function recordAsOne<T>(ctx: Ctx, work: (ctx: Ctx, tx: Tx) => Promise<T>): Promise<T> {
  const events: JournalEvent[] = [];
  const done = await record<T, never>(ctx, events, async (tx) => {
    enclosing.set(tx, { tx, events });
    return ok(await work({ ...ctx, db: readOnly(tx) }, tx));
  });
  assert(done.ok, 'an enclosing transaction is not refused');
  return done.value;
}

async function recordInside<T, R>(
  { tx, events: all }: Enclosing,
  events: Events<T>,
  work: Work<T, R>,
  constraints: Readonly<Record<string, R>>,
  mayUndo: boolean,
): Promise<Result<T, R>> {
  if (mayUndo) await sendAhead(tx, (ahead) => sql`savepoint joined`.execute(ahead));
  const undo = async (): Promise<unknown> => mayUndo && sql`rollback to savepoint joined`.execute(tx);
  try {
    const done = await work(tx);
    if (done.ok) all.push(...[typeof events === 'function' ? events(done.value) : events].flat());
    else await undo();
    return done;
  } catch (error) {
    if (!(error instanceof DatabaseUnavailable)) await undo();
    const meaning = constraints[violatedConstraint(error) ?? ''];
    if (meaning !== undefined) return refuse(meaning);
    throw error;
  }
}

/** The event as it is chained, by either door: under a veil where its author is withheld. */
function asChained(event: JournalEvent): JournalEvent {
  return withholdsAuthor(event.subject) ? { ...event, data: Object.assign(veiled(), event.data) } : event;
}

interface Signature {
  readonly author: Author;
  readonly at: Date;
}

export interface Signed extends Signature {
  readonly event: JournalEvent;
}

/** An act with more entries, such as a long import, sends them in several statements, to bound its memory. */
const entriesByStatement = 2000;

/**
 * Chains these entries in their order, in a statement that also notifies the other processes, and answers their topics.
 * If the transaction wrote sealed rows, the last entry also gets their hash, in `data.seals`. Where there is no entry, or its
 * data is no object, one more is added for that, with `signature` withheld.
 */
export async function append(
  tx: Tx,
  signed: readonly Signed[],
  signature: Signature,
  live: Ctx['live'],
): Promise<ReadonlySet<string>> {
  const chained = signed.map((one) => ({ ...one, event: asChained(one.event) }));
  const last = chained.at(-1);
  const data = last?.event.data ?? {};
  const canCarry = last !== undefined && typeof data === 'object' && !Array.isArray(data);
  const carrier: Signed = canCarry
    ? last
    : { ...signature, event: { event: 'records.written', subject: 'journal/seals', data: veiled() } };
  // The database puts the hash in the place of this random text, which saves a round trip while locks are held.
  const sealed = {
    ...carrier.event,
    data: Object.assign({}, carrier.event.data, { seals: crypto.randomUUID() }),
  };
  const entryOf = ({ author, at, event }: Signed) => signedEntry(author, at, event);
  while (chained.length > entriesByStatement) {
    const some = chained.splice(0, entriesByStatement).map(entryOf);
    await sql`select journal.append_many(${JSON.stringify(some)}::jsonb)`.execute(tx);
  }
  const entries = chained.map(entryOf);
  const topics = new Set(signed.map(({ event }) => event.topic ?? event.subject));
  await sql`${prepared} select ${live.notify?.([...topics]) ?? sql`null`}, journal.append_sealed(${JSON.stringify(entries)}::jsonb,
    ${JSON.stringify(signedEntry(carrier.author, carrier.at, sealed))}::jsonb, ${entries.length - Number(canCarry)})`.execute(
    tx,
  );
  return topics;
}

/** The data of an act whose author is kept and not shown. Random, so that trying each member against the public hash finds nobody. */
export function veiled(): { readonly veil: string } {
  return { veil: crypto.randomUUID() };
}
