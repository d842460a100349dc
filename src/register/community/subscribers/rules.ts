// See docs/reference/people-accounts.md#subscribers.

import type { Lang } from '#kit/base/i18n.ts';
import { plainText, tidyValue } from '#kit/base/text.ts';
import { fullName } from '#kit/imports/person-names.ts';

/** The public form. A personal link adds its secret to it. */
export const subscribePath = '/territoire/rejoindre';
export const subscribeSettingsPath = '/territoire/communaute';

/** Announces that a territory opened or closed its form. */
export const subscribeTopic = 'register/subscribe-form';

/** Outside `register`, since the directory's date and caches follow that subject. */
export const subscribersSubject = 'people/subscribers';

export const subscriberLimits = {
  /** In 24 hours, for one mailbox. */
  requestsPerAddress: 3,
  /** In 24 hours, for a territory. */
  unconfirmedRequests: 1000,
  unconfirmedDays: 7,
  /** How long a confirmed link opens the person's details. */
  linkDays: 365,
  keptDays: 1095,
  tags: 30,
  tagLength: 60,
} as const;

export interface Consent {
  readonly source: 'form' | 'event' | 'support' | 'import' | 'team';
  /** The words that the person accepted, or where the team says that they agreed. */
  readonly text: string | null;
  /** Null if the day is not known. */
  readonly on: string | null;
}

export interface SubscriberDetails {
  /** The full name. */
  readonly name: string | null;
  readonly firstName: string | null;
  readonly organisation: string | null;
}

export interface SubscriberValues extends SubscriberDetails {
  /** In lower case. */
  readonly email: string;
  readonly tags: readonly string[];
  readonly lang: Lang | null;
  readonly consent: Consent | null;
}

export interface Subscriber extends SubscriberValues {
  readonly id: string;
}

/** What somebody asks for in their own name. */
export interface OwnSubscription extends Partial<SubscriberDetails> {
  readonly email: string;
  readonly tags?: readonly string[];
  readonly lang: Lang;
  readonly source: 'form' | 'event' | 'support';
  /** From `consentWording`, as it was shown. */
  readonly wording: string;
}

export interface SubscribeSettings {
  readonly isOpen: boolean;
  /** A visitor may choose one, which becomes a tag. */
  readonly profiles: readonly string[];
  /** Shown once the address is confirmed. */
  readonly welcomeFr: string | null;
  readonly welcomeEn: string | null;
}

/** It is stored with each consent, as proof of what was accepted (GDPR art. 7(1)). */
export function consentWording(siteName: string, lang: Lang): string {
  return lang === 'fr'
    ? `${siteName} peut m’envoyer ses actualités et ses invitations par courriel.`
    : `${siteName} may email me its news and invitations.`;
}

export function isOwnConsent(consent: Consent | null): boolean {
  return consent !== null && consent.source !== 'import' && consent.source !== 'team';
}

/** Its hash is kept when a person or their consent is removed, for later imports and restores. Never change it. */
export function removalKey(removed: 'subscriber' | 'consent', territoryId: string, email: string): string {
  return `${removed} ${territoryId} ${email}`;
}

export function newSubscriber(id: string, email: string): Subscriber {
  const details = { name: null, firstName: null, organisation: null };
  return { ...details, id, email, tags: [], lang: null, consent: null };
}

/** The tags of a cell or a field, which may be quoted as in Mailchimp's exports. */
export function tagsIn(text: string): string[] {
  const tags = text.split(/[,;|\n]/).map((tag) => tidyValue(tag.replace(/^[\s"'[]+|[\s"'\]]+$/g, '')));
  return withTags([], tags.filter(Boolean));
}

/** Case and accents make no difference: the first spelling is kept. */
export function withTags(held: readonly string[], added: readonly string[]): string[] {
  const byKey = new Map<string, string>();
  for (const tag of [...held, ...added]) if (!byKey.has(plainText(tag))) byKey.set(plainText(tag), tag);
  return [...byKey.values()];
}

export function withoutTags(held: readonly string[], removed: readonly string[]): string[] {
  const keys = new Set(removed.map(plainText));
  return held.filter((tag) => !keys.has(plainText(tag)));
}

export function areTagsValid(tags: readonly string[]): boolean {
  return (
    tags.length <= subscriberLimits.tags && tags.every((tag) => tag.length <= subscriberLimits.tagLength)
  );
}

/** What a form asks, where the name is in two parts. */
export interface TypedDetails {
  readonly firstName: string | null;
  readonly lastName: string | null;
  readonly organisation: string | null;
}

export function storedDetails({ firstName, lastName, organisation }: TypedDetails): SubscriberDetails {
  return { name: fullName(firstName ?? '', lastName ?? '') || null, firstName, organisation };
}

export function typedDetails({ name, firstName, organisation }: SubscriberDetails): TypedDetails {
  const startsWithFirst = firstName !== null && `${name} `.startsWith(`${firstName} `);
  const lastName = startsWithFirst ? name?.slice(firstName.length).trim() || null : name;
  return { firstName, lastName, organisation };
}

/** Two rows of one person. `kept` comes first, but the person's own consent comes before one that the team recorded. */
export function mergedSubscriber(kept: Subscriber, other: SubscriberValues): Subscriber {
  const named = kept.name === null ? other : kept;
  const prefersOther = isOwnConsent(other.consent) && !isOwnConsent(kept.consent);
  return {
    ...kept,
    name: named.name,
    firstName: named.firstName,
    organisation: kept.organisation ?? other.organisation,
    tags: withTags(kept.tags, other.tags),
    lang: kept.lang ?? other.lang,
    consent: prefersOther ? other.consent : (kept.consent ?? other.consent),
  };
}
