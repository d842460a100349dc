import { isDeepStrictEqual } from 'node:util';
import type { Said } from '#kit/base/i18n.ts';
import { parseBoundedJson } from '#kit/formats/bounded-json.ts';
import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import { isSignedBy, keyIdOf, type PublicKey, type Signer } from './keys.rules.ts';

/** A signed statement that the journal's row `seq` has this hash. That hash depends on every earlier row. */
export interface Checkpoint {
  readonly seq: bigint;
  readonly hash: string;
  readonly keyId: string;
  /** Ed25519, in hexadecimal. */
  readonly signature: string;
}

function signedText({ seq, keyId, hash }: Omit<Checkpoint, 'signature'>): string {
  return `totem1 ${seq} ${keyId} ${hash}`;
}

/** Ed25519 is deterministic: one key gives one checkpoint for a row. */
export function signCheckpoint(signer: Signer, { seq, hash }: Pick<Checkpoint, 'seq' | 'hash'>): Checkpoint {
  const statement = { seq, hash, keyId: signer.key.id };
  const signature = signer.sign(Buffer.from(signedText(statement)));
  return { ...statement, signature: Buffer.from(signature).toString('hex') };
}

export function isSignatureValid(checkpoint: Checkpoint, key: PublicKey): boolean {
  return isSignedBy(key, Buffer.from(signedText(checkpoint)), Buffer.from(checkpoint.signature, 'hex'));
}

/** The printed form. Hexadecimal words survive a copy from a PDF, and the signature is cut in two so that the line can wrap. */
export function checkpointLine(checkpoint: Checkpoint): string {
  return `${signedText(checkpoint)} ${checkpoint.signature.slice(0, 64)} ${checkpoint.signature.slice(64)}`;
}

const printedLabel: Said<(site: string) => string> = {
  fr: (site) =>
    `Point de contrôle du journal, à vérifier sur le site à l’adresse ${site}/journal/point-de-controle`,
  en: (site) => `Journal checkpoint, to be checked on the site at ${site}/en/journal/point-de-controle`,
};

/** Ends a document with its checkpoint, if it has one. A document that is drawn again must be given the same `siteUrl`. */
export function withCheckpoint(
  document: PdfDocument,
  checkpoint: Checkpoint | null,
  siteUrl = '',
): PdfDocument {
  if (!checkpoint) return document;
  const block = {
    kind: 'hash',
    label: printedLabel[document.lang](siteUrl),
    value: checkpointLine(checkpoint),
  } as const;
  return { ...document, blocks: [...document.blocks, block] };
}

/** The file that people save. */
export function checkpointFile(checkpoint: Checkpoint, key: PublicKey): Record<string, string | number> {
  const { seq, hash, keyId, signature } = checkpoint;
  const line = checkpointLine(checkpoint);
  return { format: 1, seq: Number(seq), hash, keyId, publicKey: key.publicKey, signature, line };
}

export const checkpointBytesMax = 65_536;

export type ReadFault = 'TOO_LARGE' | 'NOT_A_CHECKPOINT' | 'DAMAGED' | 'SEVERAL';

/** Reads the saved file, or any text that holds the printed line, however it was wrapped. */
export function readCheckpoint(bytes: Uint8Array): Checkpoint | ReadFault {
  if (bytes.length > checkpointBytesMax) return 'TOO_LARGE';
  // Dropping NUL and undecodable bytes also reads the UTF-16 that some editors write: a checkpoint is ASCII.
  const text = new TextDecoder()
    .decode(bytes)
    .replaceAll('\0', '')
    .replace(/[\ufffd\p{Cf}]/gu, '');
  return text.trimStart().startsWith('{') ? fromFile(text) : fromLine(text);
}

function fromLine(text: string): Checkpoint | ReadFault {
  const found = new Map<string, Checkpoint>();
  for (const part of text.toLowerCase().split('totem1').slice(1)) {
    const [, seq, digits] = /^\s+(\d{1,15})\s+((?:[0-9a-f]\s*){208})/.exec(part) ?? [];
    if (!seq || !digits) return 'DAMAGED';
    const hex = digits.replace(/\s/g, '');
    const fields = { keyId: hex.slice(0, 16), hash: hex.slice(16, 80), signature: hex.slice(80) };
    found.set(seq + hex, { seq: BigInt(seq), ...fields });
  }
  return found.size > 1 ? 'SEVERAL' : ([...found.values()][0] ?? 'NOT_A_CHECKPOINT');
}

function fromFile(text: string): Checkpoint | ReadFault {
  let file: Record<string, unknown>;
  try {
    file = parseBoundedJson(text) as Record<string, unknown>;
  } catch {
    return 'DAMAGED';
  }
  const { line, seq, hash, keyId, signature, publicKey } = file;
  if (typeof line !== 'string' || typeof publicKey !== 'string') return 'NOT_A_CHECKPOINT';
  const read = fromLine(line);
  if (typeof read === 'string') return read;
  const agrees = isDeepStrictEqual(
    [seq, hash, keyId, signature, keyIdOf(publicKey)],
    [Number(read.seq), read.hash, read.keyId, read.signature, read.keyId],
  );
  return agrees ? read : 'DAMAGED';
}

export type CheckpointReason =
  | ReadFault
  | 'EXTENDS'
  | 'UNKNOWN_KEY'
  | 'BAD_SIGNATURE'
  | 'KEY_COMPROMISED'
  | 'JOURNAL_CUT'
  | 'JOURNAL_REWRITTEN'
  | 'CHAIN_BROKEN';

export interface CheckpointVerdict {
  readonly result: 'valid' | 'invalid' | 'unverifiable';
  readonly reason: CheckpointReason;
  /** The checkpoint's row; for `CHAIN_BROKEN`, the first broken one. Null when the checkpoint cannot be read. */
  readonly seq: number | null;
  /** The journal's length. Null when it was not read. */
  readonly rows: number | null;
  readonly key: PublicKey | null;
}

export function verdictOf(
  reason: CheckpointReason,
  facts: Partial<Pick<CheckpointVerdict, 'seq' | 'rows' | 'key'>> = {},
): CheckpointVerdict {
  const isUndecided = reason === 'UNKNOWN_KEY' || reason === 'KEY_COMPROMISED';
  const result = reason === 'EXTENDS' ? 'valid' : isUndecided ? 'unverifiable' : 'invalid';
  return { result, reason, seq: null, rows: null, key: null, ...facts };
}
