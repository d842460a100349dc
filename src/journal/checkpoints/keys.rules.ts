import { createHmac, createPrivateKey, createPublicKey, type KeyObject, sign, verify } from 'node:crypto';
import { z } from 'zod';
import { sha256 } from '#kit/base/ids.ts';

/** In the order that a key goes through them. Only the active key signs. */
const keyStates = ['active', 'retired', 'compromised'] as const;

export const publicKeySchema = z.object({
  /** The first 16 hexadecimal digits of the public key's SHA-256. */
  id: z.string().regex(/^[0-9a-f]{16}$/),
  /** The 32 bytes of the Ed25519 key in base64url: the `x` of a JWK. */
  publicKey: z.string().regex(/^[\w-]{43}$/),
  createdAt: z.iso.datetime(),
  state: z.enum(keyStates),
  /** When it was retired, or from when it is held to be compromised. Null while it is active. */
  since: z.iso.datetime().nullable(),
});

export type PublicKey = Readonly<z.output<typeof publicKeySchema>>;

const fileSchema = z.object({
  format: z.literal(1),
  privateKey: z.string(),
  keys: z.array(publicKeySchema),
  secretsKey: z.string().optional(),
});

/** The content of the key file: every public key of the instance, and the private half of the active one. */
export interface StoredKeys {
  readonly keys: readonly PublicKey[];
  readonly privateKey: KeyObject;
  /** Written by a rotation, so that the secrets derived from the first private key outlive it. */
  readonly secretsKey?: string | undefined;
}

/** The key from which webhook secrets are derived. */
export function secretsKeyOf({ secretsKey, privateKey }: StoredKeys): string {
  const bytes = privateKey.export({ format: 'der', type: 'pkcs8' });
  return secretsKey ?? createHmac('sha256', bytes).update('totem/secrets').digest('base64url');
}

export interface Signer {
  readonly key: PublicKey;
  /** The 64 bytes of an Ed25519 signature. */
  sign(data: Uint8Array): Uint8Array;
}

/** `KEY_DIFFERS`: the journal's active key is not in this process's file. */
export type KeyProblem = 'KEY_MISSING' | 'KEY_UNREADABLE' | 'KEY_DIFFERS';

/** The public keys, oldest first, and either the signer or why this process cannot sign. */
export type KeyRing = { readonly keys: readonly PublicKey[] } & (
  | { readonly signer: Signer; readonly problem: null }
  | { readonly signer: null; readonly problem: KeyProblem }
);

export function keyIdOf(publicKey: string): string {
  return sha256(Buffer.from(publicKey, 'base64url')).slice(0, 16);
}

function publicHalf(privateKey: KeyObject): Pick<PublicKey, 'id' | 'publicKey'> {
  const { x = '' } = createPublicKey(privateKey).export({ format: 'jwk' });
  return { id: keyIdOf(x), publicKey: x };
}

/** Makes this the active key, and retires the one that was. */
export function withNewKey(earlier: readonly PublicKey[], privateKey: KeyObject, at: Date): StoredKeys {
  const now = at.toISOString();
  const retired = earlier.map(
    (key): PublicKey => (key.state === 'active' ? { ...key, state: 'retired', since: now } : key),
  );
  const added: PublicKey = { ...publicHalf(privateKey), createdAt: now, state: 'active', since: null };
  return { privateKey, keys: [...retired, added] };
}

export function keyFileText({ keys, privateKey, secretsKey }: StoredKeys): string {
  const pem = privateKey.export({ format: 'pem', type: 'pkcs8' });
  return `${JSON.stringify({ format: 1, privateKey: pem, keys, secretsKey }, null, 2)}\n`;
}

const variablePrefix = 'totem-key-1.';

/** A key file as a value of TOTEM_SIGNING_KEY: one word that no shell or settings form alters. */
export function toKeyVariable(fileText: string): string {
  return variablePrefix + Buffer.from(JSON.stringify(JSON.parse(fileText))).toString('base64url');
}

/** The key file that a value stands for. A key file pasted as it is stands for itself. */
export function fromKeyVariable(value: string): string {
  if (!value.startsWith(variablePrefix)) return value;
  return Buffer.from(value.slice(variablePrefix.length), 'base64url').toString();
}

export function parseKeyFile(text: string): StoredKeys | 'KEY_UNREADABLE' {
  try {
    const file = fileSchema.parse(JSON.parse(text));
    const privateKey = createPrivateKey(file.privateKey);
    const matches = activeKey(file.keys)?.publicKey === publicHalf(privateKey).publicKey;
    return matches ? { keys: file.keys, privateKey, secretsKey: file.secretsKey } : 'KEY_UNREADABLE';
  } catch {
    return 'KEY_UNREADABLE';
  }
}

/** The keys as the journal's rows leave them, given those rows' data, oldest first. */
export function journalledKeys(rows: readonly unknown[]): PublicKey[] {
  const keys = rows.flatMap((row) => publicKeySchema.safeParse(row).data ?? []);
  return [...new Map(keys.map((key) => [key.id, key])).values()];
}

function activeKey(keys: readonly PublicKey[]): PublicKey | undefined {
  return keys.findLast((key) => key.state === 'active');
}

/** Whether `key` tells something that `known` does not: a later state, or an earlier compromise. */
export function supersedes(key: PublicKey, known: PublicKey | undefined): boolean {
  if (!known) return true;
  if (key.state !== known.state) return keyStates.indexOf(key.state) > keyStates.indexOf(known.state);
  return key.state === 'compromised' && (key.since ?? '') < (known.since ?? '');
}

/**
 * The file decides which keys are the instance's, so that writing to the database adds none. The journal can only take trust
 * away from one. Without a file, the journal's keys stay published.
 */
export function keyRingOf(file: StoredKeys | KeyProblem, journalled: readonly PublicKey[]): KeyRing {
  if (typeof file === 'string') return { keys: journalled, signer: null, problem: file };
  const keys = file.keys.map((key) => {
    const told = journalled.find((one) => one.id === key.id);
    return told && supersedes(told, key) ? { ...key, state: told.state, since: told.since } : key;
  });
  const key = activeKey(keys);
  const expected = activeKey(journalled);
  if (!key || (expected && !keys.some((one) => one.publicKey === expected.publicKey)))
    return { keys, signer: null, problem: 'KEY_DIFFERS' };
  return { keys, signer: { key, sign: (data) => sign(null, data, file.privateKey) }, problem: null };
}

export function isSignedBy(key: PublicKey, data: Uint8Array, signature: Uint8Array): boolean {
  const jwk = { kty: 'OKP', crv: 'Ed25519', x: key.publicKey };
  return verify(null, data, createPublicKey({ format: 'jwk', key: jwk }), signature);
}
