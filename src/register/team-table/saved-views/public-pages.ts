import type { Entry, PublicPages, SearchReader } from '#kit/context/public-pages.ts';
import { listSavedViews } from '#register/observatory/charts/saved-views.queries.ts';

async function views({ ctx }: SearchReader): Promise<Entry[]> {
  const all = ctx.territory ? await listSavedViews(ctx) : [];
  return all
    .filter((view) => !view.withdrawnAt && !view.lostFilter)
    .map((view) => ({ path: `/vues/${view.slug}`, title: view.name, changedAt: view.savedAt }));
}

export const savedViewPages: PublicPages = {
  kinds: [{ routes: ['/vues/:slug'], foundAs: 'pages', isBySite: true, entries: views }],
  details: ['/vues'],
};
