import { sha256 } from '#kit/base/ids.ts';
import { canonicalJson, type Json } from '#kit/formats/canonical-json.ts';

export { canonicalJson, type Json };

/** The signed part of a journal row, as it is read back from its columns. */
export interface EntryContent {
  readonly at: Date;
  readonly authorKind: string;
  readonly authorId: string;
  readonly mandateId: string | null;
  readonly event: string;
  readonly subject: string;
  readonly data: Json;
}

/**
 * The text that is hashed: a JSON array of the columns in a fixed order, keys sorted (in the manner of RFC 8785).
 * It is rebuilt from the columns at each verification, so changing any column shows.
 */
export function canonicalEntry(entry: EntryContent): string {
  return canonicalJson([
    entry.at.toISOString(),
    entry.authorKind,
    entry.authorId,
    entry.mandateId,
    entry.event,
    entry.subject,
    entry.data,
  ]);
}

/** The hash of a row: SHA-256 of the previous hash, the rank and the canonical text. Hexadecimal, 64 characters. */
export function entryHash(previous: string, seq: bigint, canonical: string): string {
  return sha256(`${previous}\n${seq}\n${canonical}`);
}

/** A row ready to be chained: what is signed, and the text that is hashed. */
export interface SignedEntry extends EntryContent {
  readonly payload: string;
}

/** Puts an author and a moment to an act, and writes the text that the chain hashes. */
export function signedEntry(
  author: { readonly kind: string; readonly id: string; readonly mandateId: string | null },
  at: Date,
  act: Pick<EntryContent, 'event' | 'subject'> & { readonly data?: EntryContent['data'] },
): SignedEntry {
  const content: EntryContent = {
    at,
    authorKind: author.kind,
    authorId: author.id,
    mandateId: author.mandateId,
    event: act.event,
    subject: act.subject,
    data: act.data ?? {},
  };
  return { ...content, payload: canonicalEntry(content) };
}

export interface ChainedEntry extends EntryContent {
  readonly seq: bigint;
  readonly previous: string;
  readonly hash: string;
}

export type ChainFault = 'MISSING_ROW' | 'PREVIOUS_DIFFERS' | 'HASH_DIFFERS' | 'HEAD_DIFFERS';

export interface ChainLink {
  readonly seq: bigint;
  readonly hash: string;
}

/** The link before the first row. */
export const chainStart: ChainLink = { seq: 0n, hash: '0'.repeat(64) };

/** Checks one row against the link before it: null when it holds, else what is wrong with it. */
export function checkEntry(before: ChainLink, entry: ChainedEntry): ChainFault | null {
  if (entry.seq !== before.seq + 1n) return 'MISSING_ROW';
  if (entry.previous !== before.hash) return 'PREVIOUS_DIFFERS';
  return entryHash(before.hash, entry.seq, canonicalEntry(entry)) === entry.hash ? null : 'HASH_DIFFERS';
}

/** Acts whose author the journal keeps and does not show: beside the entries around them, it would tell who examines what, or who applied. */
export function withholdsAuthor(subject: string): boolean {
  return /^(label\/(review|invitation|declaration)|(funding|outreach)\/application|\w+\/applicant|intake\/check|jury\/review)\//.test(
    subject,
  );
}

/** After this event, the public journal shows neither the author, the action nor the subject of any entry on the same subject. */
export const madePrivate = 'subject.made_private';
