import { counted } from '#kit/base/grammar.ts';

export const overviewWords = {
  read: {
    fr: (version: number): string => `Lire le dossier, version ${version}`,
    en: (version: number): string => `Read the application, version ${version}`,
  },
  noSummary: {
    fr: 'Le dossier ne résume pas son projet.',
    en: 'The application has no summary of its project.',
  },
  figures: { fr: 'Chiffres du dossier', en: 'Figures in the application' },
  notGiven: { fr: 'non renseigné', en: 'not given' },
  inYear: { fr: (year: string): string => `en ${year}`, en: (year: string): string => `in ${year}` },
  median: {
    fr: (value: string, count: number): string =>
      count > 1 ? `médiane de ${count} autres : ${value}` : `autre dossier : ${value}`,
    en: (value: string, count: number): string =>
      count > 1 ? `median of ${count} others: ${value}` : `other application: ${value}`,
  },
  above: { fr: '▲ au-dessus de la médiane', en: '▲ above the median' },
  below: { fr: '▼ sous la médiane', en: '▼ below the median' },
  level: { fr: 'à la médiane', en: 'at the median' },
  letters: { fr: 'Lettres de soutien', en: 'Letters of support' },
  commitments: {
    fr: (count: number): string => `et ${counted(count, 'fr', 'engagement')}`,
    en: (count: number): string => `and ${counted(count, 'en', 'commitment')}`,
  },
  reviewsGiven: {
    fr: (given: number, all: number): string => `${given} avis sur ${all}`,
    en: (given: number, all: number): string => `${given} of ${counted(all, 'en', 'review')}`,
  },
  remind: { fr: 'Relancer les experts', en: 'Remind the experts' },
  champions: { fr: 'Champions', en: 'Champions' },
  noChampion: {
    fr: 'Le dossier ne contient pas de liste de champions.',
    en: 'The application has no list of champions.',
  },
  supporters: { fr: 'Soutiens', en: 'Supporters' },
  noSupporter: { fr: 'Aucune lettre de soutien n’est jointe.', en: 'No letters of support are attached.' },
  allChampions: {
    fr: (count: number): string => `Les ${count} champions`,
    en: (count: number): string => `All ${count} champions`,
  },
  allLetters: {
    fr: (count: number): string => `Les ${count} lettres`,
    en: (count: number): string => `All ${count} letters`,
  },
  vote: { fr: 'Vote du conseil', en: 'Council vote' },
  noVote: { fr: 'Aucun vote n’est enregistré.', en: 'No vote is recorded.' },
  history: { fr: 'Historique', en: 'History' },
} as const;
