export const yearWords = {
  title: { fr: 'Clore ou corriger une année', en: 'Close or correct a year' },
  lead: {
    fr: 'Les emplois, les entreprises et les champions d’une année deviennent définitifs après le 30 juin suivant. Une année reconstituée reste ouverte jusqu’à sa clôture. Chaque nouvelle version reprend les derniers chiffres lus ou importés pour cette année.',
    en: 'A year’s jobs, companies and champions become final after the next 30 June. A reconstructed year stays open until you close it. Each new version takes the latest figures read or imported for that year.',
  },
  year: { fr: 'Année', en: 'Year' },
  years: { fr: 'Années passées', en: 'Past years' },
  state: { fr: 'État', en: 'Status' },
  reason: { fr: 'Motif', en: 'Reason' },
  reasonHint: {
    fr: 'Il sera publié avec les résultats, et ne pourra être complété que par une autre version.',
    en: 'It will be published with the results, and only another version can add to it.',
  },
  leftOut: {
    fr: 'Territoires retirés qui n’auraient pas dû compter',
    en: 'Removed territories that should not have counted',
  },
  publish: { fr: 'Publier une version définitive', en: 'Publish a final version' },
  none: { fr: 'Le réseau n’a pas encore d’année passée.', en: 'The network has no past year yet.' },
  reconstructed: {
    fr: 'Reconstitué d’après les données d’aujourd’hui : ces chiffres peuvent encore changer.',
    en: 'Reconstructed from today’s records: these figures may still change.',
  },
  provisional: {
    fr: 'Provisoire : les chiffres de l’année sont pris en compte jusqu’au 30 juin suivant.',
    en: 'Provisional: the year’s figures are taken until the next 30 June.',
  },
  final: {
    fr: (day: string) => `Emplois, entreprises et champions définitifs depuis le ${day}`,
    en: (day: string) => `Jobs, companies and champions final since ${day}`,
  },
  moneyFollowsBooks: {
    fr: 'Les montants sont ceux des comptes, à la date de chaque écriture.',
    en: 'Amounts are those in the books, by the date of each entry.',
  },
  toPublish: {
    fr: (years: string) => `Publier les chiffres corrigés de ${years}`,
    en: (years: string) => `Publish the corrected figures of ${years}`,
  },
  corrected: {
    fr: (version: number, day: string) => `Version ${version}, corrigée le ${day}`,
    en: (version: number, day: string) => `Version ${version}, corrected on ${day}`,
  },
} as const;

export const yearRefusals = {
  EMPTY_YEAR: {
    fr: 'Aucun territoire n’a de chiffres pour cette année.',
    en: 'No territory has figures for that year.',
  },
} as const;
