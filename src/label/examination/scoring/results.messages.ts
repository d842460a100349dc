import { counted } from '#kit/base/grammar.ts';
import { type TranslatedMail, translatedMail } from '#kit/base/mail-text.ts';
/** What the office reads of the opinions of a session. */
export const juryResultsWords = {
  title: { fr: 'Résultats des expertises', en: 'Review results' },
  anonymousLead: {
    fr: 'Les notes moyennes des experts, sans leurs noms. Les notes ajustées corrigent leurs différences de sévérité, et sont indicatives.',
    en: 'The experts’ average scores, without their names. Adjusted scores allow for how strictly each expert marks, and are a guide only.',
  },
  decisions: { fr: 'Décisions', en: 'Decisions' },
  expertScores: { fr: 'Notes des experts', en: 'Experts’ scores' },
  toReviews: {
    fr: (count: number): string => `${count} avis`,
    en: (count: number): string => counted(count, 'en', 'review'),
  },
  noScoreYet: { fr: 'Aucune note à afficher pour l’instant.', en: 'There are no scores to show yet.' },
  meanOf: {
    fr: (mean: string, max: string): string => `Notes des experts : ${mean} sur ${max}`,
    en: (mean: string, max: string): string => `Experts’ scores: ${mean} out of ${max}`,
  },
  scoreRange: {
    fr: (low: string, high: string): string => `de ${low} à ${high}`,
    en: (low: string, high: string): string => `from ${low} to ${high}`,
  },
  ofVersion: {
    fr: (version: number): string => `Ces notes portent sur la version ${version}.`,
    en: (version: number): string => `These scores are for version ${version}.`,
  },
  lead: {
    fr: 'Les notes brutes des experts, et les notes ajustées pour corriger leurs différences de sévérité. Les notes ajustées sont indicatives : la décision revient au comité.',
    en: 'The experts’ raw scores, and scores adjusted for how strictly each expert marks. Adjusted scores are a guide only: the committee makes the decision.',
  },
  whatIf: { fr: 'Faire une simulation', en: 'Run a simulation' },
  csv: { fr: 'Télécharger (CSV)', en: 'Download (CSV)' },
  json: { fr: 'Télécharger (JSON)', en: 'Download (JSON)' },
  progress: { fr: 'Avancement des avis', en: 'Review progress' },
  givenOf: {
    fr: (given: number, all: number) =>
      `${counted(given, 'fr', 'avis rendu', 'avis rendus')} sur ${counted(all, 'fr', 'attendu')}`,
    en: (given: number, all: number) => `${given} of ${counted(all, 'en', 'review')} submitted`,
  },
  nobody: {
    fr: 'Aucun dossier n’est encore confié à un expert',
    en: 'No applications have been assigned to an expert yet',
  },
  nobodyHint: {
    fr: 'Les résultats s’affichent ici dès le premier avis rendu.',
    en: 'Results appear here once the first review is submitted.',
  },
  expert: { fr: 'Expert', en: 'Expert' },
  erased: { fr: 'personne effacée', en: 'deleted person' },
  entrusted: { fr: 'Dossiers confiés', en: 'Assigned applications' },
  reminder: { fr: 'Rappel', en: 'Reminder' },
  remind: { fr: 'Envoyer un rappel', en: 'Send a reminder' },
  reminded: {
    fr: (when: string) => `Rappel envoyé le ${when}`,
    en: (when: string) => `Reminder sent on ${when}`,
  },
  to_write: { fr: 'à rédiger', en: 'not started' },
  writing: { fr: 'en cours', en: 'in progress' },
  given: { fr: 'rendu', en: 'submitted' },
  reopened: { fr: 'rouvert', en: 'reopened' },
  watch: { fr: 'Points d’attention', en: 'Points to check' },
  watchNone: { fr: 'Rien à signaler.', en: 'Nothing to report.' },
  RANK_CHANGES: {
    fr: (dossier: string, raw: number, rank: number) =>
      `${dossier} : son rang passe de ${raw} à ${rank} après ajustement.`,
    en: (dossier: string, raw: number, rank: number) =>
      `${dossier}: its rank changes from ${raw} to ${rank} after adjustment.`,
  },
  EXPERTS_DISAGREE: {
    fr: (dossier: string) =>
      `${dossier} : les experts ne sont pas d’accord, même après ajustement des notes.`,
    en: (dossier: string) => `${dossier}: the experts disagree, even after their scores are adjusted.`,
  },
  FAR_FROM_CONSENSUS: {
    fr: (expert: string, offset: string) =>
      `${expert} note différemment des autres experts (écart moyen : ${offset}).`,
    en: (expert: string, offset: string) =>
      `${expert} scores differently from the other experts (average difference: ${offset}).`,
  },
  ONE_REVIEW: {
    fr: (dossier: string) => `${dossier} : la note repose sur un seul avis.`,
    en: (dossier: string) => `${dossier}: the score is based on only one review.`,
  },
  figures: { fr: 'Notes des dossiers', en: 'Application scores' },
  groupOf: {
    fr: (rank: number, experts: string) => `Groupe ${rank}, évalué par ${experts}`,
    en: (rank: number, experts: string) => `Group ${rank}, reviewed by ${experts}`,
  },
  apart: { fr: 'Ces groupes ne sont pas comparables', en: 'These groups cannot be compared' },
  apartHint: {
    fr: 'Ces groupes n’ont aucun expert en commun : chacun a donc son propre classement. Pour les comparer, confiez un même dossier à des experts de chaque groupe.',
    en: 'These groups have no expert in common, so each is ranked separately. To compare them, assign the same application to experts from each group.',
  },
  dossier: { fr: 'Dossier', en: 'Application' },
  group: { fr: 'Groupe d’experts', en: 'Group of experts' },
  calibrated: { fr: 'Note ajustée', en: 'Adjusted score' },
  interval: { fr: 'Intervalle à 95 %', en: '95% confidence interval' },
  rank: { fr: 'Rang ajusté', en: 'Adjusted rank' },
  fromTo: {
    fr: (low: string, high: string) => `${low} à ${high}`,
    en: (low: string, high: string) => `${low} to ${high}`,
  },
  noFigure: { fr: 'Aucun avis pris en compte', en: 'No reviews counted' },
  opinions: { fr: 'Avis par dossier', en: 'Reviews by application' },
  told: { fr: 'Texte destiné au candidat', en: 'Text for the applicant' },
  toldHint: {
    fr: 'Établi à partir des avis pris en compte, sans le nom des experts.',
    en: 'Based on the reviews counted, without the experts’ names.',
  },
  by: {
    fr: (name: string, when: string) => `${name}, le ${when}`,
    en: (name: string, when: string) => `${name}, on ${when}`,
  },
  reopen: { fr: 'Rouvrir cet avis', en: 'Reopen this review' },
  reopenWhy: { fr: 'Motif de la réouverture', en: 'Reason for reopening' },
  reopenHint: {
    fr: 'L’expert lira ce motif. Son avis ne compte plus tant qu’il ne l’a pas rendu de nouveau.',
    en: 'The expert will see this reason. Their review does not count until they submit it again.',
  },
  withdrawn: { fr: 'Avis non pris en compte', en: 'Reviews not counted' },
  withdrawnHint: {
    fr: 'Les avis des experts retirés sont conservés, mais n’entrent pas dans les notes.',
    en: 'Reviews by removed experts are kept, but are not included in the scores.',
  },
  conflict: { fr: 'conflit d’intérêts', en: 'conflict of interest' },
  removed: { fr: 'retiré par la direction du programme', en: 'removed by the programme office' },
  declined: { fr: 'l’expert a décliné', en: 'the expert declined' },
} as const;

export const resultsRefusals = {
  NOTHING_AWAITED: {
    fr: 'Aucun avis n’est attendu de cette personne.',
    en: 'No review is expected from this person.',
  },
  NO_ADDRESS: {
    fr: 'Aucune adresse n’est connue pour cette personne.',
    en: 'There is no e-mail address on record for this person.',
  },
  REMINDED_TODAY: {
    fr: 'Un rappel a déjà été envoyé aujourd’hui. Vous pourrez en envoyer un autre demain.',
    en: 'A reminder has already been sent today. The limit is one a day.',
  },
  REASON_WANTED: {
    fr: 'Saisissez le motif de la réouverture.',
    en: 'Enter the reason for reopening this review.',
  },
  REASON_TOO_LONG: {
    fr: 'Le motif est limité à 2 000 caractères.',
    en: 'The reason must be 2,000 characters or fewer.',
  },
  NOT_GIVEN: {
    fr: 'Cet avis n’a pas encore été rendu. Il ne peut donc pas être rouvert.',
    en: 'This review has not been submitted, so it cannot be reopened.',
  },
  COMMITTEE_OVER: {
    fr: 'Le comité n’attend plus d’avis sur ce dossier.',
    en: 'The committee is no longer accepting reviews of this application.',
  },
} as const;

export function reminderMail(
  session: { fr: string; en: string },
  awaited: readonly { fr: string; en: string }[],
): TranslatedMail {
  const list = (lang: 'fr' | 'en') => awaited.map((one) => `- ${one[lang]}`).join('\n');
  const subject = {
    fr: `${session.fr} : votre avis est attendu`,
    en: `${session.en}: your review is awaited`,
  };
  const body = {
    fr: `Bonjour,\n\nLe comité attend encore votre avis sur :\n${list('fr')}\n\nVotre brouillon est conservé.`,
    en: `Hello,\n\nThe committee is still waiting for your review of:\n${list('en')}\n\nYour draft has been saved.\n`,
  };
  return translatedMail((lang) => ({ subject: subject[lang], body: body[lang] }));
}

export function reopeningMail(dossier: { fr: string; en: string }, why: string): TranslatedMail {
  const subject = { fr: 'Votre avis est rouvert', en: 'Your review has been reopened' };
  const body = {
    fr: `Bonjour,\n\nLa direction du programme a rouvert un de vos avis, pour le motif suivant :\n${why}\n\nIl ne compte plus tant que vous ne l’avez pas rendu de nouveau :\n${dossier.fr}`,
    en: `Hello,\n\nThe programme office has reopened one of your reviews, for this reason:\n${why}\n\nIt does not count until you submit it again:\n${dossier.en}\n`,
  };
  return translatedMail((lang) => ({ subject: subject[lang], body: body[lang] }));
}

/** What the office reads and asks when it tries other weights, a threshold, a number of labels. */
export const whatIfWords = {
  title: { fr: 'Simulation du classement', en: 'Ranking simulation' },
  lead: {
    fr: 'Comparez le classement réel à celui obtenu en changeant le poids des critères, la note minimale ou le nombre de labels. Aucune note n’est modifiée.',
    en: 'See how the actual ranking would change with different criteria weights, a minimum score or a limit on the number of labels. No score is changed.',
  },
  results: { fr: 'Résultats des expertises', en: 'Review results' },
  ask: { fr: 'Paramètres', en: 'Settings' },
  weights: { fr: 'Poids des critères', en: 'Criteria weights' },
  weightsHint: {
    fr: 'Saisissez 0 pour ignorer un critère. Laissez vide pour garder le poids prévu par l’appel.',
    en: 'Enter 0 to ignore a criterion. Leave blank to use the weight set by the call.',
  },
  limits: { fr: 'Limites', en: 'Limits' },
  limitsHint: { fr: 'Laissez vide pour ne pas fixer de limite.', en: 'Leave blank for no limit.' },
  threshold: {
    fr: (max: string) => `Note minimale, sur ${max}`,
    en: (max: string) => `Minimum score, out of ${max}`,
  },
  places: { fr: 'Nombre de labels', en: 'Number of labels' },
  budget: { fr: 'Budget, en euros', en: 'Budget, in euros' },
  each: { fr: 'Coût d’un label, en euros', en: 'Cost of one label, in euros' },
  see: { fr: 'Voir le classement', en: 'See the ranking' },
  ranking: { fr: 'Le classement', en: 'The ranking' },
  onPaper: {
    fr: 'Simulation calculée sur les avis rendus à ce jour. Ce n’est ni un avis ni une décision.',
    en: 'This simulation uses the reviews submitted so far. It is not the committee’s opinion or a decision.',
  },
  room: {
    fr: (room: string) => `Nombre maximal de labels : ${room}.`,
    en: (room: string) => `Maximum number of labels: ${room}.`,
  },
  none: {
    fr: 'Aucun avis n’est encore rendu : le classement ne peut pas être calculé.',
    en: 'No review has been submitted yet, so there is no ranking.',
  },
  apart: {
    fr: 'Certains groupes de dossiers n’ont aucun expert en commun. Ils figurent dans le même classement, mais leurs notes ne sont pas comparables.',
    en: 'Some groups of applications have no expert in common. They appear in the same ranking, but their scores cannot be compared.',
  },
  dossier: { fr: 'Dossier', en: 'Application' },
  rank: { fr: 'Rang réel', en: 'Actual rank' },
  mean: { fr: 'Note réelle', en: 'Actual score' },
  rankIf: { fr: 'Rang simulé', en: 'Simulated rank' },
  meanIf: { fr: 'Note simulée', en: 'Simulated score' },
  outcome: { fr: 'Résultat simulé', en: 'Simulated result' },
  kept: { fr: 'serait retenu', en: 'would be selected' },
  below: { fr: 'sous le seuil', en: 'below the threshold' },
  full: { fr: 'hors quota', en: 'outside the quota' },
  tie: { fr: 'à égalité pour la dernière place retenue', en: 'tied for the last available place' },
  unknown: { fr: 'sans avis', en: 'no review' },
  keep: { fr: 'Enregistrer cette simulation', en: 'Save this simulation' },
  keepHint: {
    fr: 'Les paramètres sont enregistrés avec votre nom et la date. Le résultat est recalculé à chaque ouverture.',
    en: 'The settings are saved with your name and the date. The result is recalculated each time you open the simulation.',
  },
  name: { fr: 'Nom de la simulation', en: 'Simulation name' },
  past: { fr: 'Simulations enregistrées', en: 'Saved simulations' },
  pastNone: { fr: 'Aucune pour l’instant.', en: 'None yet.' },
  keptBy: {
    fr: (who: string, when: string) => `enregistrée par ${who}, le ${when}`,
    en: (who: string, when: string) => `saved by ${who} on ${when}`,
  },
  erased: { fr: 'une personne effacée', en: 'a deleted person' },
  NOT_A_WEIGHT: { fr: 'Saisissez un poids de 0 à 100', en: 'Enter a weight from 0 to 100' },
  WEIGHTS_ALL_ZERO: {
    fr: 'Saisissez un poids supérieur à 0 pour au moins un critère',
    en: 'Enter a weight above 0 for at least one criterion',
  },
  NOT_ON_SCALE: {
    fr: 'Saisissez une note minimale comprise dans l’échelle de notation',
    en: 'Enter a minimum score within the scoring scale',
  },
  NOT_A_COUNT: {
    fr: 'Saisissez un nombre entier de labels, 1 ou plus',
    en: 'Enter a whole number of labels, 1 or more',
  },
  NOT_AN_AMOUNT: {
    fr: 'Saisissez un nombre entier d’euros, 1 ou plus',
    en: 'Enter a whole number of euros, 1 or more',
  },
  AMOUNTS_TOGETHER: {
    fr: 'Saisissez à la fois le budget et le coût d’un label',
    en: 'Enter both the budget and the cost of one label',
  },
  NAME_WANTED: { fr: 'Saisissez un nom pour cette simulation', en: 'Enter a name for this simulation' },
  NAME_TOO_LONG: { fr: 'Le nom est limité à 200 caractères', en: 'The name must be 200 characters or fewer' },
} as const;
