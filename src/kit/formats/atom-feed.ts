import type { Lang } from '../base/i18n.ts';
import { xml, xmlDocument } from './xml.ts';

export interface FeedEntry {
  readonly id: string;
  readonly address: string;
  readonly title: string;
  readonly text: string;
  readonly isHtml?: boolean;
  readonly published: Date;
  readonly updated: Date;
}

/** An Atom feed (RFC 4287): every text escaped, so that a title cannot become markup. */
export function atomFeed(feed: {
  readonly lang: Lang;
  readonly title: string;
  readonly self: string;
  readonly home: string;
  readonly author: string;
  /** Shown when there is no entry yet: the standard wants a date. */
  readonly updated: Date;
  readonly entries: readonly FeedEntry[];
}): string {
  const entries = feed.entries.map((entry) =>
    xml('entry', {}, [
      xml('id', {}, `urn:uuid:${entry.id}`),
      xml('title', {}, entry.title),
      xml('link', { rel: 'alternate', href: entry.address }),
      xml('published', {}, entry.published.toISOString()),
      xml('updated', {}, entry.updated.toISOString()),
      xml('content', { type: entry.isHtml ? 'html' : 'text' }, entry.text),
    ]),
  );
  const [latest] = feed.entries.toSorted((a, b) => b.updated.getTime() - a.updated.getTime());
  return xmlDocument(
    xml('feed', { xmlns: 'http://www.w3.org/2005/Atom', 'xml:lang': feed.lang }, [
      xml('id', {}, feed.self),
      xml('title', {}, feed.title),
      xml('author', {}, xml('name', {}, feed.author)),
      xml('link', { rel: 'self', type: 'application/atom+xml', href: feed.self }),
      xml('link', { rel: 'alternate', href: feed.home }),
      xml('updated', {}, (latest?.updated ?? feed.updated).toISOString()),
      ...entries,
    ]),
  );
}
