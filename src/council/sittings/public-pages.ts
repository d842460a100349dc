import {
  type Entry,
  inBoth,
  type PublicPages,
  rehearsalFlag,
  type SearchReader,
} from '#kit/context/public-pages.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { listOrganisations, mainOrganisation } from '#people/public.ts';
import { listSittings } from './list.queries.ts';
import { sittingChanges } from './page-dates.queries.ts';

async function sittings({ ctx }: SearchReader): Promise<Entry[]> {
  const main = await mainOrganisation(ctx, 'council');
  const councils = (await listOrganisations(ctx)).filter((one) => one.kind === 'council');
  const lists = await Promise.all(
    councils.map((one) => listSittings({ db: ctx.db, council: { ...one, main: false } }, null)),
  );
  return lists.flat().map((sitting) => ({
    path: `/conseil/seances/${sitting.slug}`,
    area: 'council',
    title: sitting.title,
    detail: inBoth(() => sitting.assembly.name),
    date: sitting.plannedAt && civilDay(sitting.plannedAt),
    listedOn: sitting.assembly.organisationId === main?.id ? ['/conseil/seances'] : [],
    flag: rehearsalFlag(sitting.standing),
  }));
}

export const sittingPages: PublicPages = {
  kinds: [
    {
      routes: ['/conseil/seances/:slug'],
      foundAs: 'pages',
      hasRehearsals: true,
      entries: sittings,
      changes: sittingChanges,
    },
  ],
  fixed: [
    {
      path: '/conseil/seances',
      section: '/conseil',
      title: { fr: 'Séances du conseil', en: 'Council meetings' },
    },
    {
      path: '/conseil/membres',
      section: '/conseil',
      title: { fr: 'Membres du conseil', en: 'Council members' },
    },
  ],
  details: [
    '/assemblees',
    '/conseil/convocations',
    '/conseil/regles',
    '/conseil/membres/:number',
    '/conseil/seances/:slug/deliberations-examinees',
    '/conseil/seances/:slug/proces-verbal',
    '/conseil/seances/:slug/rectificatifs',
  ],
  notIndexed: [
    '/conseil/seances/:slug/ecran',
    '/conseil/seances/:slug/rejeu',
    '/conseil/seances/:slug/points/:rank/textes',
    '/conseil/seances/:slug/points/:rank/diapositives/:number',
  ],
};
