import { counted } from '#kit/base/grammar.ts';

export const moreWords = {
  nearby: { fr: 'Ce qu’ajouteraient vos voisins', en: 'What your neighbours would add' },
  inhabitants: {
    fr: (count: number) => counted(count, 'fr', 'habitant'),
    en: (count: number) => counted(count, 'en', 'inhabitant'),
  },
  adds: {
    fr: (count: number, funds: string, list: string) =>
      `${counted(count, 'fr', 'organisation')}${funds}, d’après « ${list} »`,
    en: (count: number, funds: string, list: string) =>
      `${counted(count, 'en', 'organisation')}${funds}, according to “${list}”`,
  },
  funds: {
    fr: (amount: string, year: string) => ` et ${amount} levés${year && ` en ${year}`}`,
    en: (amount: string, year: string) => ` and ${amount} raised${year && ` in ${year}`}`,
  },
  widen: { fr: 'Ajouter au périmètre', en: 'Add to the territory' },
  widenHint: {
    fr: 'Totem importe alors leurs lignes de vos listes, et recalcule les constats.',
    en: 'Totem then imports their rows from your lists, and counts the findings again.',
  },
  editPerimeter: { fr: 'Modifier le périmètre', en: 'Edit the territory' },
  notKept: {
    fr: (list: string) => `Le fichier de « ${list} » n’est pas conservé : il faudra l’importer de nouveau.`,
    en: (list: string) => `The file of “${list}” is not kept, so you will need to import it again.`,
  },
  layers: { fr: 'Matériel, logiciel ou usages', en: 'Hardware, software or applications' },
  review: { fr: 'Vérifier un par un', en: 'Check them one by one' },
  lists: { fr: 'Les listes qui vous manquent', en: 'The lists that you lack' },
  funding: {
    fr: 'Les levées de fonds de toute la France : votre rang par fonds levés, et vos champions.',
    en: 'Funding rounds for all of France: your rank by funds raised, and your champions.',
  },
  sectors: {
    fr: 'Les start-up de toute la France, avec leurs secteurs : vos spécialités.',
    en: 'The startups of all of France, with their sectors: your specialities.',
  },
  jobs: {
    fr: 'Les effectifs de vos entreprises sur deux années : la croissance de l’emploi.',
    en: 'Your companies’ headcounts in two years: the growth in jobs.',
  },
  later: {
    fr: 'Une édition plus récente d’une liste déjà importée : votre progression.',
    en: 'A later edition of a list that you have imported: your growth.',
  },
  importList: { fr: 'Importer une liste', en: 'Import a list' },
  cite: {
    fr: (list: string) => `Citer la source de « ${list} », pour publier ses constats`,
    en: (list: string) => `Cite the source of “${list}”, to publish its findings`,
  },
} as const;

export const moreRefusals = {
  NOT_NEARBY: {
    fr: 'Ce lieu n’est plus proposé : le périmètre ou les listes ont changé',
    en: 'This place is no longer offered: the territory or the lists have changed',
  },
} as const;
