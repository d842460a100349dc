// Links to the site's pages, posts and events, whoever wrote them.
import { splitScope } from '#kit/context/scope.ts';

export interface SiteLink {
  /** The slug in a territory's prefix. */
  readonly territory: string | null;
  readonly section: 'pages' | 'actualites' | 'agenda';
  /** The address within the section. */
  readonly key: string;
  /** The id of one of a page's PDFs. */
  readonly document: string | undefined;
}

/** The path of an address of this instance, without its language, query or anchor. Null for any other. */
export function ownPath(address: string, publicUrl: string): string | null {
  const own = address.startsWith(`${publicUrl}/`) ? address.slice(publicUrl.length) : address;
  return /^\/(?![/\\])/.test(own) ? own.replace(/[?#].*/s, '').replace(/^\/en(\/|$)/, '/') : null;
}

export function siteLinkAt(fullPath: string): SiteLink | null {
  const { slug: territory, path } = splitScope(fullPath);
  const [, section, key, document] =
    /^\/(pages|actualites|agenda)\/([^/]+)(?:\/documents\/([^/]+)|\/images\/[^/]+|\/evenement\.ics|\/image\.jpg)?\/?$/.exec(
      path,
    ) ?? [];
  if (!key || `${section}/${key}` === 'actualites/nouvelle') return null;
  return { territory, section: section as SiteLink['section'], key, document };
}

/** Where a link leads today: its address, with the target's present one, or null if a visitor cannot open it. */
export type Follow = (address: string) => string | null;

const anchor =
  /(<li>|<p(?: lang="\w+")?>)?<a ([^>]*?)(?<![\w-])href="([^"]*)"([^>]*)>(.*?)<\/a>(<\/li>|<\/p>)?/gs;

export function addressesInMarkup(markup: string): string[] {
  return [...markup.matchAll(/<a [^>]*?(?<![\w-])href="([^"]*)"/g)].map(([, address = '']) => address);
}

/** Those in the texts that people wrote in Markdown. */
export function addressesInProse(markup: string): string[] {
  return (markup.match(/<div class="prose".*?<\/div>/gs) ?? []).flatMap(addressesInMarkup);
}

/**
 * A link that leads nowhere becomes its text. A button, a menu's entry or a line that is only that link is left out.
 * With `mark`, for the team, it stays and shows those words.
 */
export function followInMarkup(markup: string, follow: Follow, mark?: string): string {
  return markup.replace(anchor, (whole, open = '', before, address, after, content, close = '') => {
    const present = follow(address);
    // The links to the other language repeat the page's own address.
    if (present === address || `${before}${after}`.includes('hreflang=')) return whole;
    const link = (to: string, more = ''): string =>
      `${open}<a ${before}href="${to}"${after}${more}>${content}</a>${close}`;
    if (present !== null) return link(present);
    if (mark) return link(address, ` data-not-public="${mark}"`);
    if (open && close && !content.includes('<img')) return '';
    return open + (/class="button\b/.test(before + after) ? '' : content) + close;
  });
}

/** What may be an address in Markdown or in JSON. */
export function addressesInText(text: string): string[] {
  return text.match(/(?<![\w/.-])(https?:\/)?\/[^\s"'()<>\\|*]*[\w/]/g) ?? [];
}
