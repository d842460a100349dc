import { postEntry } from '#funding/envelopes/entries.actions.ts';
import { sign } from '#funding/ledger/locking.queries.ts';
import { insertEntries, recordAct } from '#funding/ledger/record.actions.ts';
import { entryEvent, type Posting } from '#funding/model/entry.rules.ts';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { violatedConstraint } from '#kit/db/database-error.ts';
import { formOf } from '#kit/http/form.ts';
import { orderersHand } from './some-books.ts';

/** The three ways into the ledger: the envelope's line, a transaction of one's own, a bare insert.
 * Each answers the id of the entry, or the name of the refusal. */
export const ways = {
  async postEntry(ctx: Ctx, one: Posting): Promise<string> {
    const done = await postEntry(orderersHand(ctx), one);
    return done.ok ? done.value : `${done.refusals[0]?.code}`;
  },
  async recordAct(ctx: Ctx, one: Posting): Promise<string> {
    const sent = { form: formOf(new URLSearchParams({ cents: `${one.cents}` })), files: [], once: one.key };
    const deed = { event: 'test.played', subject: 'funding/test', postings: [one] };
    const done = await recordAct(orderersHand(ctx), 'books.keep', sent, async () => ok(deed));
    return `${done.ok ? done.value.entries[0]?.id : done.refusals[0]?.code}`;
  },
  /** A bare insert and its seal: no lock, no rule of the program, the database alone. */
  raw(ctx: Ctx, one: Posting): Promise<string> {
    const entry = sign(orderersHand(ctx), one);
    return record(ctx, entryEvent(entry), async (tx) => ok(await insertEntries(tx, [entry]))).then(
      () => entry.id,
      (error) => violatedConstraint(error) ?? Promise.reject(error),
    );
  },
};
export type Way = keyof typeof ways;
