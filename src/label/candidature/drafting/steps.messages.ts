import { counted } from '#kit/base/grammar.ts';

export const missingNames = {
  question: { fr: 'réponse', en: 'answer' },
  indicator: { fr: 'chiffre', en: 'figure' },
  piece: { fr: 'pièce', en: 'document' },
  reply: { fr: 'champ', en: 'field' },
  eligibility: { fr: 'condition', en: 'condition' },
} as const;

export const stepWords = {
  notBegun: { fr: 'À commencer', en: 'Not started' },
  underWay: { fr: 'En cours', en: 'In progress' },
  ready: { fr: 'Prêt', en: 'Ready' },
  aboutTerritory: {
    fr: 'Partez d’une liste d’entreprises ou d’organisations. Totem en tire les atouts du territoire.',
    en: 'Start from a list of companies or organisations. Totem works out the territory’s strengths from it.',
  },
  aboutFindings: {
    fr: 'Retenez les constats qui ouvriront le dossier.',
    en: 'Choose the findings that will open the application.',
  },
  importList: { fr: 'Importer une liste', en: 'Import a list' },
  chooseFindings: { fr: 'Choisir les constats', en: 'Choose the findings' },
  seeFindings: { fr: 'Voir les constats', en: 'See the findings' },
  nameChampions: { fr: 'Nommer les champions', en: 'Name the champions' },
  noFinding: { fr: 'Aucun constat retenu', en: 'No finding chosen' },
  noChampion: { fr: 'Aucun champion', en: 'No champion' },
  organisations: {
    fr: (count: number) => counted(count, 'fr', 'organisation'),
    en: (count: number) => counted(count, 'en', 'organisation'),
  },
  kept: {
    fr: (strengths: number, weaknesses: number) =>
      counted(strengths, 'fr', 'atout') +
      (weaknesses > 0 ? ` et ${counted(weaknesses, 'fr', 'point faible', 'points faibles')}` : ''),
    en: (strengths: number, weaknesses: number) =>
      counted(strengths, 'en', 'strength') +
      (weaknesses > 0 ? ` and ${counted(weaknesses, 'en', 'weakness', 'weaknesses')}` : ''),
  },
  champions: {
    fr: (count: number) => counted(count, 'fr', 'champion'),
    en: (count: number) => counted(count, 'en', 'champion'),
  },
  aboutPlan: {
    fr: 'Ce que vous ferez, ce que cela coûte et qui paie.',
    en: 'What you will do, what it costs and who pays.',
  },
  writePlan: { fr: 'Écrire le plan', en: 'Write the plan' },
  importPlan: { fr: 'Il est déjà dans un tableur', en: 'It is already in a spreadsheet' },
  openPlan: { fr: 'Ouvrir le plan', en: 'Open the plan' },
  balance: { fr: 'Équilibrer le budget', en: 'Balance the budget' },
  noCost: { fr: 'Coût non connu', en: 'Cost not known' },
  toFind: { fr: (amount: string) => `${amount} à trouver`, en: (amount: string) => `${amount} to find` },
  remarks: {
    fr: (count: number) => `${counted(count, 'fr', 'point')} à revoir`,
    en: (count: number) => `${counted(count, 'en', 'point')} to review`,
  },
  forActions: {
    fr: (count: number) => `pour ${counted(count, 'fr', 'action')}`,
    en: (count: number) => `for ${counted(count, 'en', 'action')}`,
  },
  aboutSupport: {
    fr: 'Les lettres de vos partenaires, et le vote de votre collectivité.',
    en: 'Your partners’ letters, and your council’s vote.',
  },
  askLetters: { fr: 'Demander des lettres', en: 'Ask for letters' },
  seeLetters: { fr: 'Voir les lettres', en: 'See the letters' },
  askVote: { fr: 'Préparer le vote', en: 'Prepare the vote' },
  voteAwaited: { fr: 'Vote attendu', en: 'Vote awaited' },
  awaited: {
    fr: (count: number) => counted(count, 'fr', 'lettre attendue', 'lettres attendues'),
    en: (count: number) => `${counted(count, 'en', 'letter')} awaited`,
  },
  remind: {
    fr: (count: number) => `Relancer ${counted(count, 'fr', 'organisation')}`,
    en: (count: number) => `Remind ${counted(count, 'en', 'organisation')}`,
  },
  letters: {
    fr: (count: number) => counted(count, 'fr', 'lettre'),
    en: (count: number) => counted(count, 'en', 'letter'),
  },
  asked: {
    fr: (count: number) => `sur ${counted(count, 'fr', 'demandée')}`,
    en: (count: number) => `of ${count} requested`,
  },
  filled: {
    fr: (done: number, all: number) => `${done} sur ${all}`,
    en: (done: number, all: number) => `${done} of ${all}`,
  },
  inProgress: {
    fr: (count: number) =>
      `Tout est rempli. ${counted(count, 'fr', 'réponse est encore en cours', 'réponses sont encore en cours')}.`,
    en: (count: number) =>
      `Everything is filled in. ${counted(count, 'en', 'answer is', 'answers are')} still in progress.`,
  },
  question: { fr: 'Rédiger les réponses', en: 'Write the answers' },
  indicator: { fr: 'Saisir les chiffres', en: 'Enter the figures' },
  piece: { fr: 'Joindre les pièces', en: 'Attach the documents' },
  reply: { fr: 'Remplir le questionnaire', en: 'Fill in the questionnaire' },
  eligibility: { fr: 'Revoir l’éligibilité', en: 'Review your eligibility' },
  reread: { fr: 'Relire les réponses', en: 'Read the answers again' },
} as const;
