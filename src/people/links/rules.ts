import { newSecret, sha256 } from '#kit/base/ids.ts';
import { type Lifetime, type LinkName, linkKind, type linkKinds } from './kinds.rules.ts';

export interface NewLink<Name extends LinkName = LinkName> {
  readonly name: Name;
  /** Goes in the link's address, and is never stored. */
  readonly secret: string;
  readonly hash: string;
  readonly expiresAt: ExpiryOf<Name>;
}

type ExpiryOf<Name extends LinkName> = Name extends unknown
  ? (typeof linkKinds)[Name] extends { lifetime: Lifetime }
    ? Date
    : null
  : never;

/** A link made at `at`. It opens nothing until `storeLinks` has stored it. */
export function newLink<Name extends LinkName>(
  name: Name,
  at: Date,
  lifetime: Lifetime | undefined = linkKind(name).lifetime,
): NewLink<Name> {
  const secret = newSecret();
  const expiresAt = lifetime ? new Date(at.getTime() + lifetimeMs(lifetime)) : null;
  return { name, secret, hash: linkHash(secret), expiresAt: expiresAt as ExpiryOf<Name> };
}

export function lifetimeMs({ days = 0, hours = 0, minutes = 0 }: Lifetime): number {
  return ((days * 24 + hours) * 60 + minutes) * 60_000;
}

/** Links that were sent depend on it: never change it. */
export function linkHash(secret: string): string {
  return sha256(secret);
}

/** Whether a text has the shape of a secret. A look-up needs no such check, since only the hash reaches the database. */
export function isLinkSecret(text: string): boolean {
  return /^[\w-]{43}$/.test(text);
}

/**
 * A link no longer opens at `expiresAt`. `ended` says what stopped it otherwise, such as `'used'`. It comes before `expired`,
 * because it is what the reader remembers.
 */
export function linkState<Ended extends string>(
  expiresAt: Date | null,
  now: Date,
  ended: Ended | null,
): NoInfer<Ended> | 'open' | 'expired' {
  return ended ?? (expiresAt !== null && expiresAt <= now ? 'expired' : 'open');
}
