import { sql } from 'kysely';
import { contentHash, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { prepared } from '#kit/db/connection.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { entryEvent, type Posting, type SignedPosting } from '../model/entry.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { bookEntries, type LedgerRefusal, ledgerConstraints } from './booking.rules.ts';
import { envelopesOf, holdEnvelopes, readBooks, sign } from './locking.queries.ts';

/** What an act leaves beside its own rows. */
export interface Deed extends JournalEvent {
  readonly postings?: readonly Omit<Posting, 'key'>[];
  /** What the verbs of other modules did for it. */
  readonly also?: readonly JournalEvent[];
}

interface Recorded {
  readonly deed: Deed;
  readonly entries: SignedPosting[];
}

/**
 * Runs an action in its own transaction, outside the envelope's queue, and posts the ledger entries that it returns.
 * Sent again it is `ALREADY_DONE`, or `KEY_REUSED` if its content differs.
 */
export function recordAct<Code extends string = never>(
  hand: ActionContext,
  permission: keyof typeof fundingPermissions,
  sent: Sent | Submitted<unknown>,
  work: (tx: Tx) => Promise<Result<Deed, Objection<Code>>>,
  constraints: Readonly<Record<string, Objection<Code>>> = {},
): Promise<Result<Recorded, Objection<Code | LedgerRefusal | FieldRefusal>>> {
  const { once } = sent;
  return runAction<Recorded, Objection<Code | LedgerRefusal | FieldRefusal>>(hand.ctx, {
    allowed: those(fundingPermissions, permission),
    once,
    content: 'content' in sent ? sent.content : contentHash(sent),
    work: async (tx) => {
      const done = await work(tx);
      if (!done.ok) return done;
      const postings = (done.value.postings ?? []).map((one, rank) => ({ ...one, key: `${once}/${rank}` }));
      const written = await writeEntries(tx, hand, postings);
      return written.ok ? ok({ deed: done.value, entries: written.value }) : written;
    },
    events: ({ deed, entries }) => [deed, ...(deed.also ?? []), ...entries.map(entryEvent)],
    constraints: { ...ledgerConstraints, ...constraints },
  });
}

/** One statement, however many they are: the ledger's trigger runs once. */
export async function insertEntries(tx: Tx, entries: readonly SignedPosting[]): Promise<void> {
  if (entries.length === 0) return;
  await sql`
    ${prepared} insert into funding.entry (id, key, kind, envelope_id, counterpart_id, award_id, tranche_id, cents, on_day, act,
      bank_reference, resolves, reverses, person_id, at)
    select * from jsonb_to_recordset(${rowsAsJson(entries)}::jsonb) as given (id uuid, key text, kind text, "envelopeId" uuid,
      "counterpartId" uuid, "awardId" uuid, "trancheId" uuid, cents bigint, day date, act text,
      "bankReference" text, resolves uuid, reverses uuid, "personId" uuid, at timestamptz)`.execute(tx);
}

/** Posts entries inside a larger act, all or none. The act journals `entryEvent` of each, and translates `ledgerConstraints`. */
export async function writeEntries(
  tx: Tx,
  hand: ActionContext,
  postings: readonly Posting[],
): Promise<Result<SignedPosting[], Objection<LedgerRefusal>>> {
  if (postings.length === 0) return ok([]);
  await holdEnvelopes(tx, envelopesOf(postings));
  const objections = bookEntries(await readBooks(tx, postings), postings);
  if (objections.length > 0) return refuse(...objections);
  const entries = postings.map((one) => sign(hand, one));
  await insertEntries(tx, entries);
  return ok(entries);
}
