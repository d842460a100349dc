import { addressIn } from '../../base/i18n.ts';
import type { Visit } from '../../http/visit.ts';

/** An address that somebody typed. One of this site follows the reader's language, and a path also their territory. */
export function typedHref({ href, lang, site }: Visit, address: string): string {
  const isWhole = `${address}/`.startsWith(`${site.publicUrl}/`);
  const own = isWhole ? address.slice(site.publicUrl.length) || '/' : address;
  if (!/^\/(?![/\\])/.test(own)) return address;
  const path = own.replace(/^\/en(\/(?![/\\])|$|(?=[?#]))/, '/');
  // Only pages have an English address for certain.
  if (isWhole && /^[^?#]*\.|^\/api\//.test(path)) return address;
  return isWhole ? addressIn(lang, path) : href(path);
}
