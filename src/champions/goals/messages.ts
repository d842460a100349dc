import { cohortWords } from '../cohorts/messages.ts';

export const goalWords = {
  ...cohortWords,
  addGoal: { fr: 'Fixer un objectif', en: 'Set a goal' },
  goalLead: {
    fr: 'L’objectif est public. Son suivi est mis à jour à chaque palmarès publié par le territoire.',
    en: 'The goal is public. Progress is updated each time the territory publishes a cohort.',
  },
  goal: { fr: 'Objectif', en: 'Goal' },
  target: { fr: 'Nombre d’entreprises visé', en: 'Target number of companies' },
  startYear: { fr: 'Année de départ', en: 'Starting year' },
  endYear: { fr: 'Année d’échéance', en: 'Deadline year' },
  sourceHint: { fr: 'Le document qui fixe l’objectif.', en: 'The document that sets the goal.' },
  url: { fr: 'Lien vers la source', en: 'Link to the source' },
  withdrawGoal: { fr: 'Retirer l’objectif', en: 'Withdraw the goal' },
  progress: { fr: 'Suivi', en: 'Progress' },
  progressNote: {
    fr: 'Entreprises du palmarès qui atteignent le seuil, d’après leurs chiffres publics. Une entreprise n’est pas comptée si ses données montrent qu’elle atteignait déjà ce seuil l’année de départ.',
    en: 'Companies in the cohort that meet the threshold, based on their public figures. Those known to have already met it in the starting year are not counted.',
  },
  noProgress: {
    fr: 'Résultat non connu : aucun palmarès depuis l’année de départ.',
    en: 'Result not known: no cohort has been published since the starting year.',
  },
  reached: { fr: 'Seuil atteint', en: 'Threshold met' },
  noFigure: { fr: 'Sans chiffre public', en: 'No public figure' },
  achieved: { fr: 'Atteint', en: 'Reached' },
  late: { fr: 'Atteint (constaté après l’échéance)', en: 'Reached (recorded after the deadline)' },
  inProgress: { fr: 'En cours', en: 'In progress' },
  notAchieved: { fr: 'Non atteint', en: 'Not reached' },
  notShown: { fr: 'Non déterminé', en: 'Undetermined' },
} as const;
