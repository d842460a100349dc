import { counted } from '#kit/base/grammar.ts';

export const briefingWords = {
  title: { fr: 'Synthèse pour le comité', en: 'Committee briefing' },
  lead: {
    fr: 'Les candidatures comparées, puis une fiche pour chacune.',
    en: 'A comparison of the applications, then a page for each.',
  },
  pdf: { fr: 'Télécharger la synthèse (PDF)', en: 'Download the briefing (PDF)' },
  confidential: { fr: 'Confidentiel', en: 'Confidential' },
  asOf: { fr: (at: string) => `État au ${at}.`, en: (at: string) => `As of ${at}.` },
  officeCopy: {
    fr: 'Cet exemplaire contient tous les dossiers : ne le transmettez pas aux experts. Chacun trouve le sien, sans ses conflits d’intérêts, dans « Mes évaluations ». Il s’ouvre quand tous les avis sont rendus, ou le jour de la séance pour qui a rendu les siens.',
    en: 'This copy has every application, so do not send it to the experts. Each has their own, without their conflicts of interest, under “My reviews”. It opens once all reviews are in, or on the day of the meeting for those who have submitted theirs.',
  },
  onlyCopy: {
    fr: 'Ne transmettez pas cet exemplaire aux experts. Ils n’en ont pas pour cette session\u00a0: quand elle a été ouverte, aucun ne pouvait lire les avis des autres.',
    en: 'Do not send this copy to the experts. They have none for this session, because they could not read each other’s reviews when it was opened.',
  },
  memberCopy: {
    fr: 'Cet exemplaire est personnel : ne le transmettez pas. Les rangs portent sur les dossiers qu’il contient.',
    en: 'This copy is for you alone: do not pass it on. Ranks are among the applications that it contains.',
  },
  comparison: { fr: 'Comparaison', en: 'Comparison' },
  contents: { fr: 'Sommaire', en: 'Contents' },
  ranking: { fr: 'Classement', en: 'Ranking' },
  group: {
    fr: (group: number) => `groupe d’experts ${group}`,
    en: (group: number) => `expert group ${group}`,
  },
  groupsApart: {
    fr: 'Les groupes d’experts qui n’ont aucun dossier en commun sont classés séparément.',
    en: 'Groups of experts who have no application in common are ranked separately.',
  },
  scale: {
    fr: (max: number) => `Notes moyennes sur ${max}.`,
    en: (max: number) => `Mean scores out of ${max}.`,
  },
  application: { fr: 'Candidature', en: 'Application' },
  rank: { fr: 'Rang', en: 'Rank' },
  mean: { fr: 'Moyenne', en: 'Mean' },
  reviews: { fr: 'Avis', en: 'Reviews' },
  score: {
    fr: (mean: string, max: number, reviews: number) => `${mean} sur ${max} (${reviews} avis)`,
    en: (mean: string, max: number, reviews: number) =>
      `${mean} out of ${max} (${counted(reviews, 'en', 'review')})`,
  },
  noScore: { fr: 'sans note', en: 'not scored' },
  awaited: { fr: 'Avis encore attendus', en: 'Reviews still due' },
  belowMark: { fr: 'Sous le seuil', en: 'Below the pass mark' },
  toCheck: { fr: 'À examiner', en: 'To check' },
  figures: { fr: 'Chiffres déclarés', en: 'Declared figures' },
  figuresNote: {
    fr: 'Les périmètres et les dates peuvent différer d’un dossier à l’autre : voyez chaque fiche.',
    en: 'Areas and dates may differ between applications: see each one’s page.',
  },
  figure: { fr: 'Indicateur', en: 'Indicator' },
  value: { fr: 'Valeur', en: 'Value' },
  origin: { fr: 'Périmètre, date et source', en: 'Area, date and source' },
  unknown: { fr: 'non connu', en: 'not known' },
  reasons: { fr: 'Notes et motifs des experts', en: 'Experts’ scores and reasons' },
  comments: { fr: 'Appréciations d’ensemble', en: 'Overall comments' },
  version: {
    fr: (number: number, day: string) => `D’après la version ${number}, déposée le ${day}.`,
    en: (number: number, day: string) => `Based on version ${number}, submitted on ${day}.`,
  },
  noVersion: {
    fr: 'Aucune version n’est déposée sur ce site.',
    en: 'No version was submitted on this site.',
  },
} as const;

/** Why a reader has no briefing yet. */
export const briefingWaits = {
  NO_DOSSIER: { fr: 'Il n’y a pas encore de dossier à lire.', en: 'There is no application to read yet.' },
  OWN_REVIEWS: {
    fr: 'Rendez d’abord vos avis : la synthèse contient les notes des autres experts.',
    en: 'Submit your reviews first, because the briefing contains the other experts’ scores.',
  },
  OTHER_REVIEWS: {
    fr: 'La synthèse s’ouvrira quand tous les avis seront rendus, ou le jour de la séance.',
    en: 'The briefing opens once all reviews are in, or on the day of the meeting.',
  },
} as const;
