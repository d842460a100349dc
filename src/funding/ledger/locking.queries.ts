import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { prepared } from '#kit/db/connection.ts';
import type { ReadDb, Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import type { Entry, Posting, SignedPosting } from '../model/entry.rules.ts';
import { type Books, bookEntries } from './booking.rules.ts';

/** Takes envelopes until the commit, in the order of their ids (L10). Whoever needs an application too takes it after. */
export async function holdEnvelopes(tx: Tx, ids: readonly string[]): Promise<void> {
  await sql`${prepared} select from funding.envelope where ${among('id', ids)} order by id for no key update`.execute(
    tx,
  );
}

export function envelopesOf(postings: readonly Posting[]): string[] {
  return [
    ...new Set(postings.flatMap((one) => [one.envelopeId, one.counterpartId ?? one.envelopeId])),
  ].sort();
}

/** What these postings need to know. Their envelopes are held. */
export async function readBooks(tx: Tx | ReadDb, postings: readonly Posting[]): Promise<Books> {
  if (postings.length === 0) return { balances: new Map(), closedThrough: new Map() };
  const envelopes = envelopesOf(postings);
  const within = postings.flatMap((one) => [one.awardId ?? [], one.trancheId ?? []].flat());
  const { rows } = await sql<{ key: string; cents: bigint | null; through: string | null }>`
    ${prepared} select holder_id || ' ' || account as key, cents, null as through
    from funding.balance where ${among('holder_id', [...envelopes, ...new Set(within)])}
    union all
    select envelope_id::text, null, max(through) from funding.closing where ${among('envelope_id', envelopes)} group by 1`.execute(
    tx,
  );
  return {
    balances: new Map(rows.flatMap(({ key, cents }) => (cents === null ? [] : [[key, cents]]))),
    closedThrough: new Map(rows.flatMap(({ key, through }) => (through === null ? [] : [[key, through]]))),
  };
}

export function sign({ ctx, viewer }: ActionContext, posting: Posting): SignedPosting {
  const at = ctx.now();
  return { ...posting, id: newId(at), personId: viewer.personId, at };
}

/** Later entries have used this one's amount, and must be reversed first. */
export async function hasDependentEntries({ ctx, today }: ActionContext, entry: Entry): Promise<boolean> {
  const reversal = [{ ...entry, day: today, reverses: entry.id }];
  return bookEntries(await readBooks(ctx.db, reversal), reversal).length > 0;
}
