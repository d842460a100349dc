import { nameBasedId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { atomFeed } from '#kit/formats/atom-feed.ts';
import type { Screen } from '#kit/http/visit.ts';
import { addressOf } from '#register/actors/model/filters.rules.ts';
import { readFilters } from '#register/actors/search/read-filters.rules.ts';
import { followWords } from './messages.ts';
import { describeSearch, readNews } from './news.queries.ts';
import { newsLines, newsTitle } from './news.rules.ts';
import { feedPath, followLimits } from './rules.ts';

/** GET /acteurs.atom, with the directory's filters: the latest organisations, public needs and rounds that match. */
export const showSearchFeed: Screen = async (visit) => {
  const { ctx, lang, site } = visit;
  const { filters } = readFilters(visit.url.searchParams).request;
  const absolute = (path: string): string => site.publicUrl + visit.href(path);
  const { items } = await readNews(ctx, filters, { from: null, limit: followLimits.feedEntries });
  const body = atomFeed({
    lang,
    title: `${site.identity.name} · ${followWords.news[lang](await describeSearch(ctx, filters, lang))}`,
    self: absolute(addressOf(feedPath, { filters })),
    home: absolute(addressOf('/acteurs', { filters })),
    author: site.identity.name,
    updated: new Date(`${civilDay(ctx.now())}T00:00:00Z`),
    entries: items.map((item) => ({
      // A need that comes back after it ended is another entry. An edit or an extension is not.
      id: nameBasedId(
        `${item.actor.slug}/${item.need?.kind ?? item.round?.firstId ?? 'listed'}/${item.at.toISOString()}`,
      ),
      address: absolute(`/acteurs/${item.actor.slug}`),
      title: newsTitle(item, lang),
      text: newsLines(item, lang).join('\n'),
      published: item.at,
      updated: item.at,
    })),
  });
  return new Response(body, { headers: { 'content-type': 'application/atom+xml; charset=utf-8' } });
};
