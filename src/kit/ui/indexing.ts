import { canonicalQuery } from '../http/canonical.ts';
import type { Visit } from '../http/visit.ts';
import { askedPage, isAtPage } from './paged.tsx';

const canonicalLink = '<link rel="canonical"';

/** Keeps search engines off a page that can still be shared, with its preview. */
export function withNoIndex(markup: string): string {
  const tag = '<meta name="robots" content="noindex"/>';
  return markup.includes(tag) ? markup : markup.replace(canonicalLink, tag + canonicalLink);
}

export function withIndexingRule(markup: string, visit: Visit, listedAt: string = visit.path): string {
  return isVariant(markup, visit, listedAt) ? withNoIndex(markup) : markup;
}

/** A sorted or filtered list, or a page past its last one. */
function isVariant(markup: string, visit: Visit, listedAt: string): boolean {
  const query = new URLSearchParams(canonicalQuery(visit.url.searchParams));
  if (query.has('page')) {
    const page = askedPage(visit);
    if (page === 1 || !isAtPage(markup, page, visit.lang)) return true;
    query.delete('page');
  }
  return visit.path + canonicalQuery(query) !== listedAt;
}
