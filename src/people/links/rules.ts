import { newSecret, sha256 } from '#kit/base/ids.ts';
import type { Lifetime, LinkKind } from '#kit/context/link-kind.ts';
import { type MailAbout, mailAbout } from '#kit/context/mail-topic.ts';

export interface NewLink<Kind extends LinkKind = LinkKind> {
  readonly kind: Kind;
  /** Goes in the link's address, and is never stored. */
  readonly secret: string;
  readonly hash: string;
  readonly expiresAt: ExpiryOf<Kind>;
}

type ExpiryOf<Kind extends LinkKind> = Kind extends { lifetime: Lifetime } ? Date : Date | null;

export function hashColumn(kind: LinkKind): string {
  return kind.hash ?? 'token_hash';
}

/** A link made at `at`. It opens nothing until `storeLinks` has stored it. */
export function newLink<Kind extends LinkKind>(
  kind: Kind,
  at: Date,
  lifetime: Lifetime | undefined = kind.lifetime,
): NewLink<Kind> {
  const secret = newSecret();
  const expiresAt = lifetime ? new Date(at.getTime() + lifetimeMs(lifetime)) : null;
  return { kind, secret, hash: linkHash(secret), expiresAt: expiresAt as ExpiryOf<Kind> };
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

export function linkTopicName(kind: LinkKind): string {
  return `link.${kind.name}`;
}

/** The `about` of a message that is useless once this link no longer opens. */
export function aboutLink({ kind, hash }: Pick<NewLink, 'kind' | 'hash'>): MailAbout {
  return mailAbout({ name: linkTopicName(kind) }, hash);
}
