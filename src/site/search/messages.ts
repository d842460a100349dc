import type { Said } from '#kit/base/i18n.ts';
import type { ResultKind } from '#kit/context/public-pages.ts';

export const kindNames: Readonly<Record<ResultKind, Said>> = {
  acteurs: { fr: 'Organisations', en: 'Organisations' },
  evenements: { fr: 'Événements et missions', en: 'Events and missions' },
  actualites: { fr: 'Actualités', en: 'News' },
  pages: { fr: 'Pages', en: 'Pages' },
  appels: { fr: 'Appels', en: 'Calls' },
  deliberations: { fr: 'Délibérations', en: 'Resolutions' },
  aides: { fr: 'Aides', en: 'Awards' },
};

export const searchPageWords = {
  title: { fr: 'Recherche', en: 'Search' },
  field: { fr: 'Mots à chercher', en: 'Words to search for' },
  hint: {
    fr: (kinds: string) => `La recherche porte sur : ${kinds}.`,
    en: (kinds: string) => `Searches: ${kinds}.`,
  },
  people: { fr: 'personnes', en: 'people' },
  submit: { fr: 'Chercher', en: 'Search' },
  cut: {
    fr: (length: number) => `Seuls les ${length} premiers caractères sont pris en compte.`,
    en: (length: number) => `Only the first ${length} characters are searched.`,
  },
  answers: { fr: 'Où trouver la réponse', en: 'Where to find the answer' },
  kinds: { fr: 'Types de résultat', en: 'Result types' },
  all: { fr: 'Tout', en: 'All' },
  none: {
    fr: (query: string) => `Aucun résultat pour « ${query} »`,
    en: (query: string) => `No results for “${query}”`,
  },
  noneHint: {
    fr: 'Essayez moins de mots, ou le début d’un mot. Les accents et les majuscules ne comptent pas.',
    en: 'Try fewer words, or the beginning of a word. Accents and capitals make no difference.',
  },
  near: {
    fr: 'Aucune organisation ne correspond exactement : voici des noms proches.',
    en: 'No organisation matches exactly. These names are similar.',
  },
  more: {
    fr: (kind: string, total: string) => `${kind} : voir les ${total} résultats`,
    en: (kind: string, total: string) => `${kind}: see all ${total} results`,
  },
  inDirectory: { fr: 'Filtrer dans l’annuaire', en: 'Filter in the directory' },
  elsewhere: { fr: 'Organisations des autres territoires', en: 'Organisations in other territories' },
  restricted: { fr: 'Non public', en: 'Not public' },
  closed: { fr: 'Activité terminée', en: 'Closed' },
  cancelled: { fr: 'Annulé', en: 'Cancelled' },
  rehearsal: { fr: 'Essai', en: 'Test' },
} as const;
