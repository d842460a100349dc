import { present, type Result, refuse } from '#kit/base/result.ts';
import type { Author, Ctx } from '#kit/context/ctx.ts';
import { assertOutsideTransaction, type Database, sendAhead, type Tx, transact } from '#kit/db/database.ts';
import { DatabaseError, DatabaseUnavailable, violatedConstraint } from '#kit/db/database-error.ts';
import { Stop } from '#kit/http/stop.ts';
import { nextBatch } from './batch.rules.ts';
import {
  areDifferentForms,
  claimEachOnce,
  formHash,
  formsOfKeys,
  keysOf,
  onceConstraint,
  releaseOnce,
} from './once.ts';
import { append, type JournalEvent, type Signed } from './record.ts';

/** Acts of one kind on one thing, written so that any number of them fits in one transaction. */
export interface Gathering<Asked, Locked, Known, Row, R> {
  /** Takes the thing that `key` names, so that nobody else acts on it before the commit. */
  lock(tx: Tx, key: string): Promise<Locked>;
  /**
   * Everything these acts need to know, in as few statements as one act would take. `before` is what this line's previous
   * transaction knew, if it was committed. Others may have written since.
   */
  read(tx: Tx, locked: Locked, asked: readonly Asked[], before: Known | null): Promise<Known>;
  /**
   * Decides one act, in its turn. What it accepts it must note in `known`, for those that come after it in the same
   * transaction. A throw ends this act alone.
   */
  decide(known: Known, asked: Asked, at: Date): Result<Accepted<Row>, R>;
  /** Writes what all the accepted acts leave, in as few statements as one act would take. */
  write(tx: Tx, rows: readonly Row[], known: Known): Promise<void>;
  /** The refusal that a violated constraint means; `once_pkey` is that of a submission sent again. */
  readonly constraints: Readonly<Record<string, R>>;
  /** The answer when `waitingMax` acts already wait for this thing. */
  readonly full: R;
  /** The answer when a key comes again with another `print`, or from another form. */
  readonly reused?: R;
}

export interface Accepted<Row> {
  readonly rows: readonly Row[];
  /** At least one: no act without its row in the journal. */
  readonly events: readonly [JournalEvent, ...JournalEvent[]];
}

export interface TogetherAct<Asked> {
  /** The thing the act is about: acts with the same key wait in one line. */
  readonly key: string;
  /** The key of the submission. */
  readonly once: string;
  /** The hash of what it says. */
  readonly print?: string | undefined;
  /** Acts that name the same thing here never share a transaction: the later one reads what the earlier one wrote. */
  readonly apart?: string | readonly string[] | undefined;
  readonly asked: Asked;
}

type Answer<R> = Result<readonly JournalEvent[], R>;

interface Waiting<Asked, R> {
  readonly act: TogetherAct<Asked>;
  readonly author: Author;
  readonly at: Date;
  readonly form: string | null;
  readonly resolve: (answer: Answer<R>) => void;
  readonly reject: (error: unknown) => void;
}

/** What became of one act; a throw is kept apart, so that it ends nobody else. */
type Fate<R> = { readonly answer: Answer<R> } | { readonly thrown: unknown };

/** How far one transaction came. */
interface Turn<Act, Fated> {
  batch: readonly Act[] | null;
  /** When all were refused and everything was rolled back. */
  refused: readonly Fated[] | null;
  /** What open pages are told; null until the commit is sent. */
  topics: ReadonlySet<string> | null;
}

const keyReused = {
  fr: 'Cet envoi ne correspond pas à ce formulaire. Rien n’a été enregistré ; rechargez la page et recommencez.',
  en: 'This submission does not match this form. Nothing was saved; reload the page and try again.',
};

/** The line lives in memory: beyond this, who comes is told to try again. */
export const waitingMax = 10_000;

/**
 * The second door to a writing transaction, for acts that come by the hundred in one second. Those that arrive while a
 * transaction on the same thing is under way wait in line, and the next transaction carries them all out: one lock, one
 * reading, a decision each, one writing, a journal row each with its own author and moment, one commit. Each is answered
 * after the commit. A refused act writes nothing and stops nobody; when a constraint refuses the whole, all are done
 * again one by one, so that only the guilty is refused. Act by act, the guarantees are those of `record`.
 */
export function recordTogether<Asked, Locked, Known, Row, R>(
  kind: Gathering<Asked, Locked, Known, Row, R>,
): (ctx: Ctx, act: TogetherAct<Asked>) => Promise<Answer<R>> {
  const lines = new WeakMap<Database, Map<string, Line<Asked, Locked, Known, Row, R>>>();
  return (ctx, act) => {
    assertOutsideTransaction();
    const byKey = lines.get(ctx.writer) ?? new Map<string, Line<Asked, Locked, Known, Row, R>>();
    lines.set(ctx.writer, byKey);
    const line = byKey.get(act.key) ?? new Line(kind, ctx, act.key, () => byKey.delete(act.key));
    byKey.set(act.key, line);
    return line.join(act, ctx.author, ctx.now(), formHash(ctx.formAddress)).then((answer) => {
      if (answer.ok) ctx.afterWrite?.();
      return answer;
    });
  };
}

class Line<Asked, Locked, Known, Row, R> {
  readonly #kind: Gathering<Asked, Locked, Known, Row, R>;
  readonly #ctx: Pick<Ctx, 'writer' | 'live'>;
  readonly #key: string;
  readonly #leave: () => void;
  #waiting: Waiting<Asked, R>[] = [];
  #served: 'no' | 'yes' = 'no';
  #committed: Known | null = null;

  constructor(
    kind: Gathering<Asked, Locked, Known, Row, R>,
    ctx: Pick<Ctx, 'writer' | 'live'>,
    key: string,
    leave: () => void,
  ) {
    this.#kind = kind;
    this.#ctx = ctx;
    this.#key = key;
    this.#leave = leave;
  }

  join(act: TogetherAct<Asked>, author: Author, at: Date, form: string | null): Promise<Answer<R>> {
    if (this.#waiting.length >= waitingMax) return Promise.resolve(refuse(this.#kind.full));
    return new Promise((resolve, reject) => {
      this.#waiting.push({ act, author, at, form, resolve, reject });
      if (this.#served === 'no') this.#serve();
    });
  }

  /** Until nobody waits. Never rejects: each act hears what became of it. */
  async #serve(): Promise<void> {
    this.#served = 'yes';
    while (this.#waiting.length > 0) await this.#carryOut(() => nextBatch(this.#waiting));
    this.#leave();
  }

  async #carryOut(take: () => Waiting<Asked, R>[]): Promise<void> {
    const turn: Turn<Waiting<Asked, R>, Fate<R>> = { batch: null, refused: null, topics: null };
    const before = this.#committed;
    this.#committed = null;
    try {
      const done = await transact(this.#ctx.writer, async (tx) => {
        const locked = await this.#kind.lock(tx, this.#key);
        // Only now: who arrived while the lock was waited for comes along.
        turn.batch = take();
        const decided = await this.#decide(tx, locked, turn.batch, before);
        if (decided.topics.size === 0) {
          turn.refused = decided.fates;
          throw new Error('every act of this transaction was refused');
        }
        turn.topics = decided.topics;
        return decided;
      });
      this.#committed = done.known;
      for (const topic of done.topics) this.#ctx.live.publish(topic, true);
      settle(turn.batch ?? [], done.fates);
    } catch (error) {
      const acts = turn.batch ?? take();
      if (turn.refused) settle(acts, turn.refused);
      // Answered by the database, nothing was written. Without an answer at the commit nobody knows: doing it again is
      // for the person to decide, and the key of their submission keeps it from counting twice.
      else if (error instanceof DatabaseUnavailable || (turn.topics && !(error instanceof DatabaseError))) {
        for (const topic of turn.topics ?? []) this.#ctx.live.publish(topic);
        for (const one of acts) one.reject(error);
      } else if (acts.length === 1) this.#fail(acts[0], error);
      else for (const one of acts) await this.#carryOut(() => [one]);
    }
  }

  async #decide(
    tx: Tx,
    locked: Locked,
    batch: readonly Waiting<Asked, R>[],
    before: Known | null,
  ): Promise<{ fates: Fate<R>[]; topics: ReadonlySet<string>; known: Known }> {
    const asked = batch.map((one) => one.act.asked);
    const claims = new Map(batch.flatMap(({ act, at }) => keysOf(act).map((key) => [key, at])));
    const firstForms = new Map(batch.toReversed().map(({ act, form }) => [act.once, form]));
    const claimed = await sendAhead(tx, (ahead) => claimEachOnce(ahead, claims, firstForms));
    const known = await this.#kind.read(tx, locked, asked, before);
    const free = await claimed();
    const spent = [...firstForms.keys()].filter((key) => !free.has(key));
    const forms = new Map([...firstForms, ...(await formsOfKeys(tx, spent))]);
    const rows: Row[] = [];
    const signed: Signed[] = [];
    const fates = batch.map((one): Fate<R> => {
      const keys = keysOf(one.act);
      if (!free.has(one.act.once) && areDifferentForms(forms.get(one.act.once), one.form))
        return this.#reusedElsewhere();
      if (!free.has(one.act.once))
        return { answer: refuse(this.#sentAgain(keys.some((key) => free.has(key)))) };
      try {
        const decided = this.#kind.decide(known, one.act.asked, one.at);
        if (!decided.ok) return { answer: decided };
        for (const key of keys) free.delete(key);
        rows.push(...decided.value.rows);
        for (const event of decided.value.events) signed.push({ author: one.author, at: one.at, event });
        return { answer: { ok: true, value: decided.value.events } };
      } catch (thrown) {
        return { thrown };
      }
    });
    const last = signed.at(-1);
    if (!last) return { fates, known, topics: new Set() };
    await releaseOnce(tx, [...free]);
    await this.#kind.write(tx, rows, known);
    return { fates, known, topics: await append(tx, signed, last, this.#ctx.live) };
  }

  #fail(one: Waiting<Asked, R> | undefined, error: unknown): void {
    const constraint = violatedConstraint(error);
    const meaning = constraint === null ? undefined : this.#kind.constraints[constraint];
    if (meaning === undefined) one?.reject(error);
    else one?.resolve(refuse(meaning));
  }

  #reusedElsewhere(): Fate<R> {
    const { reused } = this.#kind;
    return reused === undefined
      ? { thrown: new Stop('BODY_UNREADABLE', keyReused) }
      : { answer: refuse(reused) };
  }

  #sentAgain(changed: boolean): R {
    const { reused, constraints } = this.#kind;
    return present(changed ? reused : constraints[onceConstraint], 'no refusal for a submission sent again');
  }
}

function settle<Asked, R>(batch: readonly Waiting<Asked, R>[], fates: readonly Fate<R>[]): void {
  for (const [index, one] of batch.entries()) {
    const fate = present(fates[index], 'an act of a batch without its fate');
    if ('answer' in fate) one.resolve(fate.answer);
    else one.reject(fate.thrown);
  }
}
