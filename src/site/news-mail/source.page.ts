// The draft of the month's news.
import { firstDayOf, nextEvents, publicEventPath } from '#events/public.ts';
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import type { MailText } from '#kit/base/mail-text.ts';
import { hasArea } from '#kit/context/areas.ts';
import { addMonths } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { NewsSource } from '#people/public.ts';
import { identityOf, sitePath, siteState } from '../core/site.queries.ts';
import { listPosts } from '../posts/queries.ts';
import { readCards, readDoubtfulLinks } from './cards.component.ts';
import { newsMailWords } from './messages.ts';

/** Of posts, and of events. */
const itemsMax = 8;

export const siteNews: NewsSource = {
  draft: async ({ ctx, site }) => {
    const today = civilDay(ctx.now());
    const [since, until] = [addMonths(today, -1), addMonths(today, 2)];
    const posts = (hasArea(ctx, 'posts') ? await listPosts(ctx, { limit: 50 }) : [])
      .filter(({ publishedAt }) => civilDay(publishedAt) >= since)
      // A post that was entered lately about an earlier year is no news.
      .filter(
        ({ happenedOn }) => !happenedOn || happenedOn >= addMonths(today, -3).slice(0, happenedOn.length),
      )
      .slice(0, itemsMax);
    const events = (hasArea(ctx, 'events') ? await nextEvents(ctx, itemsMax) : []).filter(
      (event) => firstDayOf(event) <= until,
    );
    if (posts.length + events.length === 0) return null;
    const state = await siteState(ctx);
    const written = (lang: Lang): MailText => {
      const w = inLang(newsMailWords, lang);
      const urlOf = (path: string): string =>
        site.publicUrl + addressIn(lang, sitePath(state, ctx.territory, path));
      const section = (title: string, paths: readonly string[]): string[] =>
        paths.length > 0 ? [`## ${title}`, ...paths.map(urlOf)] : [];
      const paragraphs = [
        w.greeting,
        ...section(w.events, events.map(publicEventPath)),
        ...section(
          w.posts,
          posts.map(({ path }) => path),
        ),
        w.closing,
      ];
      const month = formatPartialDate(today.slice(0, 7), lang);
      return {
        subject: w.subject(identityOf(state, ctx.territory).name, month),
        body: paragraphs.join('\n\n'),
      };
    };
    return { fr: written('fr'), en: written('en') };
  },
  doubtfulLinks: readDoubtfulLinks,
  cards: ({ ctx, site }, urls) =>
    readCards(
      ctx,
      urls.filter((url) => url.startsWith(`${site.publicUrl}/`)),
    ),
};
