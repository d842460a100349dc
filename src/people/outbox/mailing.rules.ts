import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Recipient } from '#kit/lists/list.ts';

/** Most messages in one mailing. */
export const recipientsMax = 25_000;

/** One address of one selected row. */
export interface Addressee {
  readonly address: string;
  readonly name: string;
  /** The row's place in the selection. */
  readonly rank: number;
  readonly lang: Lang | null;
}

export interface Mailing {
  readonly addressees: readonly Addressee[];
  readonly reached: readonly Recipient[];
  /** Without an address, or excluded. */
  readonly missed: readonly Recipient[];
  /** Each once, whatever its case. */
  readonly addresses: readonly string[];
  /** Changes with the recipients shown. It is sent to the browser, so it holds no address. */
  readonly version: string;
}

/** `hidden`: addresses that this sender may not write to, in lower case. */
export function mailingTo(recipients: readonly Recipient[], hidden: ReadonlySet<string>): Mailing {
  const distinct = new Map<string, Recipient>();
  const addressees: Addressee[] = [];
  for (const [rank, one] of recipients.entries()) {
    const lowered = one.excluded ? [] : one.addresses.map((address) => address.toLowerCase());
    const addresses = [...new Set(lowered)].filter((address) => !hidden.has(address));
    // Without an address, nothing tells that two rows with one name are the same person.
    const key =
      one.addresses.length === 0 ? [rank] : [one.name, addresses.length > 0 ? addresses : one.addresses];
    distinct.set(JSON.stringify(key), { ...one, addresses });
    for (const address of addresses)
      addressees.push({ address, name: one.name, rank, lang: one.lang ?? null });
  }
  const all = [...distinct.values()];
  const reached = all.filter((one) => one.addresses.length > 0);
  return {
    addressees,
    reached,
    missed: all.filter((one) => one.addresses.length === 0),
    addresses: [...new Set(reached.flatMap((one) => one.addresses))],
    version: sha256(JSON.stringify(reached.map((one) => [one.name, one.addresses.length]).sort())),
  };
}

/**
 * Leaves these addresses out, for this reason. Each row keeps its place. Where it still has other addresses, those left out come as more
 * rows at the end, so that they are counted.
 */
export function withoutAddresses(
  recipients: readonly Recipient[],
  leftOut: ReadonlySet<string>,
  excluded: string,
): Recipient[] {
  const more: Recipient[] = [];
  const kept = recipients.map((one): Recipient => {
    const isLeftOut = (address: string): boolean =>
      leftOut.has(address) || leftOut.has(address.toLowerCase());
    const gone = one.addresses.filter(isLeftOut);
    if (one.excluded || gone.length === 0) return one;
    if (gone.length === one.addresses.length) return { ...one, excluded };
    more.push(...gone.map((address) => ({ name: `${one.name}, ${address}`, addresses: [], excluded })));
    return { ...one, addresses: one.addresses.filter((address) => !isLeftOut(address)) };
  });
  return [...kept, ...more];
}

/** The address of the form for the same selection, with another value of one parameter, or without it. */
export function formAddress(path: string, query: string, name: string, value: string | null): string {
  const parameters = new URLSearchParams(query);
  if (value === null) parameters.delete(name);
  else parameters.set(name, value);
  return `${path}?${parameters}`;
}

export type MailingObstacle =
  'NO_EVENT' | 'NO_MAIL_SERVER' | 'NONE_SELECTED' | 'SELECTION_GONE' | 'NO_GROUP' | 'NO_ADDRESS' | 'TOO_MANY';

export function mailingObstacle(
  { reached, missed, addresses }: Mailing,
  canSend: boolean,
): MailingObstacle | null {
  if (!canSend) return 'NO_MAIL_SERVER';
  if (reached.length + missed.length === 0) return 'NONE_SELECTED';
  if (Math.max(addresses.length, reached.length) > recipientsMax) return 'TOO_MANY';
  return addresses.length === 0 ? 'NO_ADDRESS' : null;
}

/** The messages of one mailing that are about an organisation of a directory. */
export interface SentMailing {
  /** The list's path, with its filters. */
  readonly address: string;
  readonly isReminder?: boolean;
  readonly messages: readonly { readonly actorId: string; readonly messageId: string }[];
}

/** Dues are owed under a membership, so a reminder also reaches those who refuse the team's other mail. */
export function isReminder(recipients: readonly Recipient[], isChosen: boolean): boolean {
  return isChosen && recipients.some((one) => one.owesDues);
}

export function withoutSettled(recipients: readonly Recipient[], excluded: string): Recipient[] {
  return recipients.map((one) => (one.owesDues || one.excluded ? one : { ...one, excluded }));
}

/** The kinds of record through which this list finds an address. */
export function listedKindsOf(listPath: string): string[] {
  if (!listPath.startsWith('/territoire/')) return ['account'];
  if (listPath.startsWith('/territoire/evenements/')) return ['registrant'];
  return ['contact', 'member', ...(listPath === '/territoire/personnes' ? ['subscriber'] : [])];
}
