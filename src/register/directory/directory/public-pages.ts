import type { Entry, PublicPages, SearchReader } from '#kit/context/public-pages.ts';
import { frameWords } from '#kit/http/messages.ts';
import { everyActor } from '#register/actors/model/filters.rules.ts';
import { countActors } from '#register/actors/search/filters.queries.ts';
import { joinPath } from '#register/community/companies/settings.rules.ts';
import { readShortlist } from '#register/community/shortlist-links/queries.ts';
import { bookletPath, companiesIn, shortlistPath } from '#register/community/shortlist-links/rules.ts';
import { facetPages } from './facet-pages.component.ts';
import { directoryChanges } from './page-dates.queries.ts';

async function sectorsAndTowns({ ctx }: SearchReader): Promise<Entry[]> {
  return ctx.territory ? facetPages(await countActors(ctx, everyActor)) : [];
}

export const directoryPages: PublicPages = {
  booklets: [
    {
      route: bookletPath,
      page: shortlistPath,
      companies: async (ctx, _, query) =>
        (await readShortlist(ctx, companiesIn(query))).companies.map((one) => one.slug),
    },
  ],
  kinds: [
    {
      routes: ['/acteurs'],
      foundAs: 'pages',
      isBySite: true,
      entries: sectorsAndTowns,
      changes: directoryChanges,
    },
  ],
  fixed: [
    { path: '/acteurs/carte', section: '/acteurs', title: { fr: 'Carte', en: 'Map' } },
    { path: '/acteurs/paysage', section: '/acteurs', title: { fr: 'Paysage', en: 'Landscape' } },
    {
      path: '/acteurs/tableau',
      section: '/acteurs',
      title: { fr: 'Tableau de bord', en: 'Dashboard' },
      detail: {
        fr: 'Emplois, levées de fonds, origine des entreprises (laboratoires, incubateurs), taux de survie et chronologie.',
        en: 'Jobs, funding, origin of companies (laboratories, incubators), survival rate and timeline.',
      },
    },
    {
      path: '/acteurs/graphe',
      section: '/acteurs',
      title: { fr: 'Liens entre les organisations', en: 'Links between organisations' },
    },
    {
      path: joinPath,
      section: '/acteurs',
      title: frameWords.join,
      detail: {
        fr: 'S’abonner aux nouvelles, inscrire son entreprise dans l’annuaire ou adhérer.',
        en: 'Subscribe to the news, list your company or become a member.',
      },
    },
    {
      path: '/territoire/guide',
      section: '/acteurs',
      title: { fr: 'Guide du visiteur et de l’investisseur', en: 'Guide for visitors and investors' },
    },
  ],
  details: [
    '/acteurs/activites',
    '/acteurs/indicateurs',
    '/acteurs/tableau/:measure',
    '/acteurs/tableau/parcours/:figure',
    '/donnees/registre',
    '/donnees/registre/:number',
    '/territoire/constats/:key',
    '/territoire/perimetre',
    '/territoire/taxonomie',
    '/territoire/adherer',
    '/territoire/rejoindre',
    '/territoire/ajouter-mon-entreprise',
  ],
  notIndexed: [
    '/acteurs/carte/couches',
    '/acteurs/chronologie',
    '/acteurs/suggestions',
    '/territoire/ma-liste',
    '/territoire/mise-en-relation',
    '/territoire/suivre-une-recherche',
  ],
};
