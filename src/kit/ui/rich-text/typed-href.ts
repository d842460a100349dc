import { addressIn } from '../../base/i18n.ts';
import { memoize } from '../../base/memoize.ts';
import type { NavLink, Visit } from '../../http/visit.ts';

/** What `typedHref` gave for this request. These links are checked once the page is drawn. */
export const typedLinks = memoize((_request: Request) => new Set<string>());

/** An address that somebody typed. One of this site follows the reader's language, and a path also their territory. */
export function typedHref(visit: Visit, address: string): string {
  const href = localized(visit, address);
  typedLinks(visit.request).add(href);
  return href;
}

/** For a menu. Totem lists its own entries only while they open, so only a typed one is checked. */
export function menuHref(visit: Visit, { path, isTyped }: NavLink): string {
  return isTyped ? typedHref(visit, path) : localized(visit, path);
}

function localized({ href, lang, site }: Visit, address: string): string {
  const isWhole = `${address}/`.startsWith(`${site.publicUrl}/`);
  const own = isWhole ? address.slice(site.publicUrl.length) || '/' : address;
  if (!/^\/(?![/\\])/.test(own)) return address;
  const path = own.replace(/^\/en(\/(?![/\\])|$|(?=[?#]))/, '/');
  // Only pages have an English address for certain.
  if (isWhole && /^[^?#]*\.|^\/api\//.test(path)) return address;
  return isWhole ? addressIn(lang, path) : href(path);
}
