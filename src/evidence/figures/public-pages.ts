import type { Entry, PublicPages, SearchReader } from '#kit/context/public-pages.ts';
import { commitmentPageWords } from '../core/messages.ts';
import { indicatorChanges } from './page-dates.queries.ts';
import { listIndicators } from './queries.ts';

async function indicators({ ctx }: SearchReader): Promise<Entry[]> {
  const english = new Map((await listIndicators(ctx, 'en')).map((one) => [one.id, one]));
  return (await listIndicators(ctx, 'fr')).map(({ id, slug, name, definition }) => ({
    path: `/chiffres/${slug}`,
    title: { fr: name, en: english.get(id)?.name ?? name },
    detail: { fr: definition, en: english.get(id)?.definition ?? definition },
    listedOn: ['/chiffres'],
  }));
}

export const figurePages: PublicPages = {
  kinds: [
    {
      routes: ['/chiffres/:slug'],
      foundAs: 'pages',
      isBySite: true,
      entries: indicators,
      changes: indicatorChanges,
    },
  ],
  fixed: [
    { path: '/sources', section: '/chiffres', title: { fr: 'Sources', en: 'Sources' } },
    {
      path: '/engagements',
      section: '/programme',
      title: commitmentPageWords.title,
      detail: commitmentPageWords.lead,
    },
  ],
  details: ['/engagements/:id'],
};
