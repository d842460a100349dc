import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { verifyJournal } from '../chain.queries.ts';
import { chainStart, type Json } from '../chain.rules.ts';
import { type JournalPosition, journalPosition } from '../changes.queries.ts';
import {
  type Checkpoint,
  type CheckpointVerdict,
  isSignatureValid,
  readCheckpoint,
  signCheckpoint,
  verdictOf,
} from './checkpoint.rules.ts';
import { type KeysCtx, keyRing, keysSubject } from './keys.queries.ts';

/** The journal's head, signed. Null when this process has no key. For a document that is drawn once and stored. */
export async function currentCheckpoint(ctx: KeysCtx): Promise<Checkpoint | null> {
  const { signer } = await keyRing(ctx);
  return signer && signCheckpoint(signer, await journalPosition(ctx));
}

/** The rows whose checkpoint stands on a document that may be rendered long after its issue. */
const printedEvents = [
  'candidature.filed',
  'deliberation.recorded',
  'deliberation.completed',
  'deliberation.numbered',
  'deliberation.classified',
  'deliberation.corrected',
  'minutes.settled',
  'minutes.published',
] as const;

/** A key that is replaced leaves its signatures of those rows under this subject. */
export const signaturesSubject = 'journal/signatures';

interface PrintedRow extends JournalPosition {
  readonly data: Readonly<Record<string, Json>>;
}

/** Documents older than the first key were given out without a checkpoint, and stay so. */
const firstKeyRow = sql`coalesce((select min(seq) from journal.entry where subject = ${keysSubject}), 0)`;

/**
 * For a document that may be rendered long after its issue: the checkpoint of the row that records it, the last one unless `pick` chooses
 * (among rows, oldest first). It stays the same when the journal grows and when the key is rotated.
 */
export async function documentCheckpoint(
  ctx: KeysCtx,
  subject: string,
  events: readonly (typeof printedEvents)[number][],
  pick: (rows: readonly PrintedRow[]) => PrintedRow | undefined = (rows) => rows.at(-1),
): Promise<Checkpoint | null> {
  // The key is read first: a rotation in between has then left its signatures.
  const { signer } = await keyRing(ctx);
  const { rows } = await sql<PrintedRow & { signed: boolean }>`
    select seq, hash, data, seq > ${firstKeyRow} as signed from journal.entry
    where subject = ${subject} and event in (${sql.join(events)}) order by seq`.execute(ctx.db);
  const picked = pick(rows);
  if (!picked || !rows.some((row) => row === picked && row.signed)) return null;
  const { seq, hash } = picked;
  const kept = await sql<{ keyId: string; signature: string | null }>`
    select data ->> 'keyId' as "keyId", data -> 'signatures' ->> ${String(seq)}::text as signature
    from journal.entry where subject = ${signaturesSubject} and seq > ${seq} order by seq limit 1`.execute(
    ctx.db,
  );
  const [first] = kept.rows;
  if (first?.signature) return { seq, hash, keyId: first.keyId, signature: first.signature };
  return signer && signCheckpoint(signer, picked);
}

/** The rows of documents that the active key signs on demand. */
export async function printedRows({ db }: Pick<Ctx, 'db'>): Promise<JournalPosition[]> {
  const { rows } = await sql<JournalPosition>`
    select seq, hash from journal.entry where event in (${sql.join(printedEvents)})
      and seq > coalesce((select max(seq) from journal.entry where subject = ${signaturesSubject}), ${firstKeyRow})`.execute(
    db,
  );
  return rows;
}

/** Whether today's journal extends this saved checkpoint: its signature, its row, and the whole chain recomputed. */
export async function verifyCheckpoint(ctx: KeysCtx, saved: Uint8Array): Promise<CheckpointVerdict> {
  const checkpoint = readCheckpoint(saved);
  if (typeof checkpoint === 'string') return verdictOf(checkpoint);
  const seq = Number(checkpoint.seq);
  const key = (await keyRing(ctx)).keys.find((one) => one.id === checkpoint.keyId);
  if (!key) return verdictOf('UNKNOWN_KEY', { seq });
  if (!isSignatureValid(checkpoint, key)) return verdictOf('BAD_SIGNATURE', { seq, key });
  const chain = await verifyJournal(ctx);
  if (!chain.intact) return verdictOf('CHAIN_BROKEN', { seq: Number(chain.firstBroken), key });
  const facts = { seq, rows: Number(chain.rows), key };
  const hash = await hashAt(ctx, checkpoint.seq);
  if (hash === checkpoint.hash) return verdictOf('EXTENDS', facts);
  // Whoever stole the key could have signed a journal that never existed.
  if (key.state === 'compromised') return verdictOf('KEY_COMPROMISED', facts);
  return verdictOf(hash === null ? 'JOURNAL_CUT' : 'JOURNAL_REWRITTEN', facts);
}

async function hashAt({ db }: Pick<Ctx, 'db'>, seq: bigint): Promise<string | null> {
  if (seq === chainStart.seq) return chainStart.hash;
  const { rows } = await sql<{ hash: string }>`select hash from journal.entry where seq = ${seq}`.execute(db);
  return rows[0]?.hash ?? null;
}
