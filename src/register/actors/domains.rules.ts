// What a website or an e-mail address says about whose it is.
import { deepPage, ownHost } from '#sirene/public.ts';

/** Where anybody gets an address: having one there proves nothing of whom one works for. */
export const webmails =
  /^(?:gmail|googlemail|outlook|hotmail|live|msn|yahoo|ymail|icloud|me|aol|proton|protonmail|pm|gmx|zoho|tutanota|mail|yandex|laposte|orange|wanadoo|free|sfr|neuf|bbox|numericable|club-internet|aliceadsl|numericable)\.[a-z]{2,3}(?:\.[a-z]{2})?$/;

/** How websites are compared: by host, with the path for a page inside a site. Null for a shared site, such as LinkedIn. */
export function websiteKey(website: string): string | null {
  const host = ownHost(website);
  if (host === null || webmails.test(host)) return null;
  if (!deepPage(website)) return host;
  const path = website.trim().replace(/^(?:https?:\/\/)?[^/]*/i, '');
  return host + path.toLowerCase().replace(/\/$/, '');
}

/** The website of an address's organisation, as `websiteKey` gives it. Null for a mailbox provider. */
export function emailWebsiteKey(email: string): string | null {
  const [, domain] = email.split('@');
  return domain ? websiteKey(domain) : null;
}
