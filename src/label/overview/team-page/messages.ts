import { counted } from '#kit/base/grammar.ts';

export const teamPageWords = {
  asRead: { fr: 'Le dossier tel qu’il sera lu', en: 'The application as it will be read' },
  readAll: { fr: 'Lire en entier', en: 'Read it all' },
  noSummary: { fr: 'Le projet n’a pas encore de résumé.', en: 'The project has no summary yet.' },
  noFigure: { fr: 'Aucun chiffre pour l’instant.', en: 'No figures yet.' },
  noAnswer: { fr: 'Vos premières réponses s’afficheront ici.', en: 'Your first answers will appear here.' },
  others: {
    fr: (count: number) => `Et ${counted(count, 'fr', 'autre')}, dans la liste ci-dessous.`,
    en: (count: number) => `And ${count} more, in the list below.`,
  },
  inProgress: {
    fr: (count: number) =>
      `Tout est rempli. ${counted(count, 'fr', 'réponse est encore en cours', 'réponses sont encore en cours')}.`,
    en: (count: number) =>
      `Everything is filled in. ${counted(count, 'en', 'answer is', 'answers are')} still in progress.`,
  },
  question: { fr: 'Rédiger', en: 'Write' },
  indicator: { fr: 'Saisir', en: 'Enter' },
  piece: { fr: 'Joindre', en: 'Attach' },
  reply: { fr: 'Répondre', en: 'Answer' },
  eligibility: { fr: 'Revoir', en: 'Review' },
  supporters: { fr: 'Soutiens', en: 'Supporters' },
  seeLetters: { fr: 'Voir les lettres', en: 'See the letters' },
  askLetters: { fr: 'Demander des lettres', en: 'Ask for letters' },
  noLetter: { fr: 'Aucune lettre n’a été demandée.', en: 'No letter has been requested.' },
  vote: { fr: 'Vote du conseil', en: 'Council’s vote' },
  noVote: { fr: 'Aucun vote n’est enregistré.', en: 'No vote is recorded.' },
  champions: { fr: 'Champions', en: 'Champions' },
  noChampion: { fr: 'Aucune sélection n’est publiée.', en: 'No selection is published.' },
  chooseChampions: { fr: 'Sélectionner', en: 'Select' },
  allChampions: { fr: (count: number) => `Voir les ${count}`, en: (count: number) => `See all ${count}` },
} as const;
