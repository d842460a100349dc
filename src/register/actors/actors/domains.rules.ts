// What a website or an e-mail address says about whose it is.
import { withoutTracking } from '#kit/base/web-address.ts';
import { deepPage, ownHost } from '#sirene/public.ts';

/** Where anybody gets an address: having one there proves nothing of whom one works for. */
export const webmails =
  /^(?:gmail|googlemail|outlook|hotmail|live|msn|yahoo|ymail|icloud|me|aol|proton|protonmail|pm|gmx|zoho|tutanota|mail|yandex|laposte|orange|wanadoo|free|sfr|neuf|bbox|numericable|club-internet|aliceadsl|numericable)\.[a-z]{2,3}(?:\.[a-z]{2})?$/;

/** Stores, crowdfunding sites and directories. A page inside one is not its subject's website; the front page is its owner's. */
const listings =
  /^(?:apple|tiktok|vimeo|youtu|bit|calendly|typeform|wikipedia|kickstarter|indiegogo|ulule|kisskissbankbank|producthunt|wellfound|angel|f6s|dealroom|welcometothejungle|pagesjaunes)$/;
/** The last two parts of a host, or three under a suffix such as `co.uk` or `gouv.fr`. */
const registeredDomain = /([^.]+)\.(?:(?:com?|org?|net?|ac|edu|gov?|gouv|asso|qc)\.[a-z]{2}|[^.]+)$/;

export interface Site {
  /** What its owner registered: `orvalys.fr`. */
  readonly domain: string;
  /** The part that its owner chose, without hyphens: `orvalys`. */
  readonly label: string;
  /** Without `www` or a language. */
  readonly host: string;
  /** The host, with the path for a page inside the site. */
  readonly page: string;
}

/** Null for a platform, such as LinkedIn, and for what is no address. */
export function readSite(website: string): Site | null {
  const whole = ownHost(website);
  if (whole === null || webmails.test(whole)) return null;
  const [domain = whole, label = ''] = registeredDomain.exec(whole) ?? [];
  const host = whole === `fr.${domain}` || whole === `en.${domain}` ? domain : whole;
  const [, path = '', query = ''] = /^(?:https?:\/\/)?[^/?#]*([^?#]*)([^#]*)/i.exec(website.trim()) ?? [];
  const isInside = path.length > 1 && deepPage(path.replace(/^\/(?:fr|en)(?:[-_][a-z]{2}|\.html)\b/i, ''));
  if (isInside && listings.test(label)) return null;
  const page = isInside
    ? (host + path.replace(/\/$/, '') + withoutTracking(query, path)).toLowerCase()
    : host;
  return { domain, label: label.replaceAll('-', ''), host, page };
}

/** How websites and e-mail domains are compared: by host, with the path for a page inside a site. Null for a shared site, such as LinkedIn. */
export function websiteKey(website: string): string | null {
  return readSite(website)?.page ?? null;
}

/** Its domain, host and page, each once. */
export function addressesOf({ domain, host, page }: Site): string[] {
  return page === domain ? [domain] : [...new Set([domain, host, page])];
}
