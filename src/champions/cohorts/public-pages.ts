import type { Entry, PublicPages, SearchReader } from '#kit/context/public-pages.ts';
import { cohortPath } from '../core/cohort.rules.ts';
import { listCohorts } from './queries.ts';

async function cohorts({ ctx }: SearchReader): Promise<Entry[]> {
  return (await listCohorts({ db: ctx.db })).map((cohort) => ({
    path: cohortPath(cohort),
    territoryId: cohort.owner.id,
    title: cohort.title,
    text: 'champions',
    date: cohort.asOf,
    listedOn: ['/champions'],
    changedAt: cohort.publishedAt,
  }));
}

export const cohortPages: PublicPages = {
  booklets: [{ route: '/champions/entreprises/:slug/fiche.pdf', page: '/acteurs/:slug' }],
  kinds: [{ routes: ['/champions/cohortes/:slug'], foundAs: 'pages', entries: cohorts }],
  details: ['/champions/cohortes', '/champions/editions', '/champions/editions/:edition'],
  notIndexed: ['/champions/cohortes/:slug/verification'],
};
