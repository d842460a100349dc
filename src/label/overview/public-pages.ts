import {
  type Entry,
  inBoth,
  type PublicPages,
  rehearsalFlag,
  type SearchReader,
} from '#kit/context/public-pages.ts';
import { listCandidatures } from '../candidatures/queries.ts';
import { applicationChanges } from './page-dates.queries.ts';

async function applications({ ctx }: SearchReader): Promise<Entry[]> {
  return (await listCandidatures(ctx)).map((one) => ({
    path: `/candidatures/${one.slug}`,
    title: one.title,
    detail: inBoth(() => one.carrier),
    listedOn: ['/candidatures'],
    flag: rehearsalFlag(one.standing),
  }));
}

export const labelPages: PublicPages = {
  kinds: [
    {
      routes: ['/candidatures/:slug'],
      foundAs: 'pages',
      hasRehearsals: true,
      entries: applications,
      changes: applicationChanges,
    },
  ],
  fixed: [
    { path: '/labels', section: '/programme', title: { fr: 'Labels', en: 'Labels' } },
    {
      path: '/labels/reseau',
      section: '/programme',
      title: { fr: 'Territoires labellisés', en: 'Labelled territories' },
    },
  ],
  details: [
    '/labels/reseau/comparaison',
    '/appels/:slug/gouvernance',
    '/candidatures/:slug/engagements',
    '/candidatures/:slug/fil',
    '/candidatures/:slug/lettres',
    '/candidatures/:slug/suivi',
  ],
  notIndexed: [
    '/appels/:slug/imprimer',
    '/appels/:slug/inscription',
    '/candidatures/:slug/suivi/preuves/:id',
    '/sujets/label/candidature/:id',
  ],
};
