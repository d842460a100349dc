import {
  type Entry,
  inBoth,
  type PublicPages,
  rehearsalFlag,
  type SearchReader,
} from '#kit/context/public-pages.ts';
import { listAnnounced } from '../candidature/campaign/queries.ts';
import { listCandidatures } from '../candidature/candidatures/queries.ts';
import { textIn } from '../candidature/letters/model/rules.ts';
import { applicationChanges } from './page-dates.queries.ts';

async function applications({ ctx }: SearchReader): Promise<Entry[]> {
  const known = (await listCandidatures(ctx)).map((one) => ({
    path: `/candidatures/${one.slug}`,
    title: one.title,
    detail: inBoth(() => one.carrier),
    listedOn: ['/candidatures'],
    flag: rehearsalFlag(one.standing),
  }));
  const announced = (await listAnnounced(ctx)).map(({ slug, content, standing }) => ({
    path: `/candidatures/${slug}`,
    title: content.title,
    detail: inBoth((lang) => textIn(content.pitch, lang)),
    text: `${content.carrier} ${content.hashtag ?? ''}`,
    picture: content.picture?.sha256,
    poster: { tag: content.hashtag ? `#${content.hashtag}` : '' },
    listedOn: ['/candidatures'],
    flag: rehearsalFlag(standing),
  }));
  return [...new Map([...known, ...announced].map((one) => [one.path, one])).values()];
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
    '/candidatures/:slug/soutenir',
    '/candidatures/:slug/soutien-personnel',
    '/candidatures/:slug/suivi/preuves/:id',
    '/sujets/label/candidature/:id',
    '/sujets/label/candidature/:id/suivi',
  ],
};
