import { checkDocument } from '#journal/public.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { firstIssueOnly, JsonTooLarge, parseBoundedJson } from '#kit/formats/bounded-json.ts';
import {
  type DossierFile,
  dossierFileShape,
  dossierFormat,
  type FileLetter,
} from '../../candidature/downloads/dossier-file.rules.ts';
import { letterHash, type StoredLetter } from '../../candidature/letters/letter.rules.ts';

export interface FileFault {
  readonly code:
    | 'NOT_ZIP'
    | 'ZIP_DAMAGED'
    | 'ZIP_ENCRYPTED'
    | 'ZIP_TOO_LARGE'
    | 'TOO_MANY_VALUES'
    | 'NO_DOSSIER'
    | 'SEVERAL_DOSSIERS'
    | 'NEWER_FORMAT'
    | 'UNSIGNED'
    | 'ALTERED'
    | 'INVALID_MEMBER'
    | 'ATTACHMENT_ALTERED'
    | 'ATTACHMENT_REFUSED'
    | 'OTHER_KEY'
    | 'OTHER_SITE'
    | 'OTHER_CALL'
    | 'CALL_UNKNOWN'
    | 'EXAMPLE';
  /** The member, file, site or call that it is about. */
  readonly text?: string;
}

export interface SignedFile {
  readonly file: DossierFile;
  readonly publicKey: string;
  /** The key is the pinned one or follows it, or none is pinned. */
  readonly isTrusted: boolean;
}

/** Reads dossier.json. Its spacing and the order of its members are not signed. */
export function readSignedFile(bytes: Uint8Array, pinned: string | null): Result<SignedFile, FileFault> {
  const value = parseJson(bytes);
  if (value instanceof JsonTooLarge) return refuse({ code: 'TOO_MANY_VALUES' });
  if (!value) return refuse({ code: 'ALTERED' });
  if (value['kind'] !== 'totem-dossier') return refuse({ code: 'NO_DOSSIER' });
  const { format, signature } = value;
  if (typeof format === 'number' && format > dossierFormat) return refuse({ code: 'NEWER_FORMAT' });
  if (!signature) return refuse({ code: 'UNSIGNED' });
  const check = checkDocument(value, pinned);
  if (!check) return refuse({ code: 'ALTERED' });
  const { data: file, error } = dossierFileShape.safeParse(value, firstIssueOnly);
  if (error)
    return refuse({ code: 'INVALID_MEMBER', text: error.issues[0]?.path.join('.').slice(0, 200) ?? '' });
  const changed = file.letters.findIndex((one) => {
    const { signatoryName, sha256, ...letter } = homeLetter(file, one);
    return signatoryName !== null && letterHash({ ...letter, signatoryName }) !== sha256;
  });
  if (changed >= 0) return refuse({ code: 'INVALID_MEMBER', text: `letters.${changed}.sha256` });
  return ok({ file, publicKey: check.key.publicKey, isTrusted: check.isTrusted });
}

/** Null also for a text that the database could not store. */
function parseJson(bytes: Uint8Array): Record<string, unknown> | JsonTooLarge | null {
  const isStorable = (text: unknown): boolean =>
    typeof text !== 'string' || (text.isWellFormed() && !text.includes('\0'));
  const reviver = (key: string, value: unknown): unknown => {
    if (!isStorable(key) || !isStorable(value)) throw new SyntaxError('not a text');
    return value;
  };
  try {
    return parseBoundedJson(new TextDecoder().decode(bytes), { reviver }) as Record<string, unknown> | null;
  } catch (error) {
    return error instanceof JsonTooLarge ? error : null;
  }
}

export function centsOf(text: string | null): bigint | null {
  return text === null ? null : BigInt(text);
}

/** A letter as the territory's site stores it. */
export function homeLetter(file: DossierFile, { promise, signedAt, ...letter }: FileLetter): StoredLetter {
  return {
    ...letter,
    candidatureId: file.id,
    promise: promise && { ...promise, amountCents: centsOf(promise.amountCents) },
    signedAt: new Date(signedAt),
  };
}
