/** What the office reads of the opinions of a session. */
export const juryResultsWords = {
  title: { fr: 'Résultats des expertises', en: 'Results of the reviews' },
  lead: {
    fr: 'Les notes telles qu’elles ont été données, et à côté les mêmes calées, comme si chaque expert était aussi sévère que les autres. Le calage signale ; le comité décide.',
    en: 'Scores as they were given, and beside them the same calibrated, as if every expert were as severe as the others. Calibration flags; the committee decides.',
  },
  whatIf: { fr: 'Essayer une hypothèse', en: 'Try a hypothesis' },
  csv: { fr: 'Télécharger (CSV)', en: 'Download (CSV)' },
  json: { fr: 'Télécharger (JSON)', en: 'Download (JSON)' },
  progress: { fr: 'Où en sont les avis', en: 'Where the opinions stand' },
  givenOf: {
    fr: (given: number, all: number) => `${given} avis ${given > 1 ? 'rendus' : 'rendu'} sur ${all} attendus`,
    en: (given: number, all: number) => `${given} of ${all} awaited opinions given`,
  },
  nobody: {
    fr: 'Aucun dossier n’est encore confié à un expert',
    en: 'No dossier is entrusted to an expert yet',
  },
  nobodyHint: {
    fr: 'Les résultats paraissent ici dès le premier avis rendu.',
    en: 'Results appear here from the first opinion given.',
  },
  expert: { fr: 'Expert', en: 'Expert' },
  erased: { fr: 'personne effacée', en: 'erased person' },
  entrusted: { fr: 'Dossiers confiés', en: 'Dossiers entrusted' },
  reminder: { fr: 'Rappel', en: 'Reminder' },
  remind: { fr: 'Rappeler par courriel', en: 'Remind by e-mail' },
  reminded: { fr: (when: string) => `Rappelé le ${when}`, en: (when: string) => `Reminded on ${when}` },
  to_write: { fr: 'à écrire', en: 'to write' },
  writing: { fr: 'en cours', en: 'in progress' },
  given: { fr: 'rendu', en: 'given' },
  reopened: { fr: 'rouvert', en: 'open again' },
  watch: { fr: 'À regarder de près', en: 'To look at closely' },
  watchNone: { fr: 'Rien ne se signale.', en: 'Nothing stands out.' },
  RANK_CHANGES: {
    fr: (dossier: string, raw: number, rank: number) =>
      `${dossier} : son rang change avec le calage, de ${raw} à ${rank}.`,
    en: (dossier: string, raw: number, rank: number) =>
      `${dossier}: its rank changes with calibration, from ${raw} to ${rank}.`,
  },
  EXPERTS_DISAGREE: {
    fr: (dossier: string) => `${dossier} : les experts ne sont pas d’accord, au-delà de leur sévérité.`,
    en: (dossier: string) => `${dossier}: experts disagree, beyond their severity.`,
  },
  FAR_FROM_CONSENSUS: {
    fr: (expert: string, offset: string) => `${expert} est loin des autres : ${offset} point en moyenne.`,
    en: (expert: string, offset: string) => `${expert} is far from the others: ${offset} points on average.`,
  },
  ONE_REVIEW: {
    fr: (dossier: string) => `${dossier} : un seul avis compte, rien ne le recoupe.`,
    en: (dossier: string) => `${dossier}: a single opinion counts, nothing checks it.`,
  },
  figures: { fr: 'Les dossiers', en: 'The dossiers' },
  groupOf: {
    fr: (rank: number, experts: string) => `Groupe ${rank}, lu par ${experts}`,
    en: (rank: number, experts: string) => `Group ${rank}, read by ${experts}`,
  },
  apart: { fr: 'Ces groupes ne se comparent pas', en: 'These groups cannot be compared' },
  apartHint: {
    fr: 'Aucun expert n’a lu des dossiers de deux groupes : les rangs sont donnés groupe par groupe. Confier un dossier commun les relierait.',
    en: 'No expert read dossiers of two groups: ranks are given group by group. Entrusting a common dossier would link them.',
  },
  dossier: { fr: 'Dossier', en: 'Dossier' },
  counted: { fr: 'Avis comptés', en: 'Opinions counted' },
  raw: { fr: 'Note brute', en: 'Raw score' },
  rawRank: { fr: 'Rang brut', en: 'Raw rank' },
  calibrated: { fr: 'Note calée', en: 'Calibrated score' },
  interval: { fr: 'Intervalle à 95 %', en: '95% interval' },
  rank: { fr: 'Rang calé', en: 'Calibrated rank' },
  fromTo: {
    fr: (low: string, high: string) => `${low} à ${high}`,
    en: (low: string, high: string) => `${low} to ${high}`,
  },
  noFigure: { fr: 'Sans avis qui compte', en: 'Without an opinion that counts' },
  perCriterion: { fr: 'Par critère', en: 'By criterion' },
  perCriterionNote: {
    fr: 'Moyennes des notes données ; « – » : personne ne s’est prononcé. Jamais un zéro.',
    en: 'Means of the scores given; “–”: nobody pronounced. Never a zero.',
  },
  weight: { fr: (weight: string) => `poids ${weight}`, en: (weight: string) => `weight ${weight}` },
  opinions: { fr: 'Les avis, dossier par dossier', en: 'The opinions, dossier by dossier' },
  told: { fr: 'Ce que le candidat en lira', en: 'What the candidate will read of it' },
  toldHint: {
    fr: 'Tiré des avis comptés, sans aucun nom d’expert.',
    en: 'Drawn from the opinions that count, without any expert’s name.',
  },
  by: {
    fr: (name: string, when: string) => `${name}, le ${when}`,
    en: (name: string, when: string) => `${name}, on ${when}`,
  },
  reopen: { fr: 'Rouvrir cet avis', en: 'Open this opinion again' },
  reopenWhy: { fr: 'Pourquoi le rouvrir', en: 'Why open it again' },
  reopenHint: {
    fr: 'L’expert lira cette raison. Son avis ne compte plus tant qu’il ne l’a pas rendu de nouveau.',
    en: 'The expert will read this reason. Their opinion no longer counts until they give it again.',
  },
  withdrawn: { fr: 'Gardés à part, non comptés', en: 'Kept apart, not counted' },
  withdrawnHint: {
    fr: 'Ce que des experts retirés avaient écrit. Rien n’en est perdu, rien n’en entre dans les notes.',
    en: 'What withdrawn experts had written. Nothing of it is lost, nothing of it enters the scores.',
  },
  conflict: { fr: 'conflit d’intérêts', en: 'conflict of interest' },
  removed: { fr: 'retiré par l’équipe', en: 'removed by the team' },
  declined: { fr: 'l’expert a décliné', en: 'the expert declined' },
} as const;

export const resultsRefusals = {
  NOTHING_AWAITED: {
    fr: 'Aucun avis n’est attendu de cette personne.',
    en: 'No opinion is awaited from this person.',
  },
  NO_ADDRESS: {
    fr: 'Aucune adresse n’est connue pour cette personne.',
    en: 'No address is known for this person.',
  },
  REMINDED_TODAY: {
    fr: 'Un rappel est déjà parti aujourd’hui : un par jour au plus.',
    en: 'A reminder already left today: one a day at most.',
  },
  REASON_WANTED: { fr: 'Dites pourquoi vous rouvrez cet avis.', en: 'Say why you open this opinion again.' },
  REASON_TOO_LONG: { fr: 'La raison tient en 2 000 caractères.', en: 'The reason fits in 2,000 characters.' },
  NOT_GIVEN: {
    fr: 'Cet avis n’est pas rendu : il n’y a rien à rouvrir.',
    en: 'This opinion is not given: there is nothing to open again.',
  },
  COMMITTEE_OVER: {
    fr: 'Le comité n’attend plus d’avis sur ce dossier.',
    en: 'The committee no longer awaits opinions on this dossier.',
  },
} as const;

/** Nobody's language is known here: both are written, French first. */
export function reminderMail(
  session: { fr: string; en: string },
  awaited: readonly { fr: string; en: string }[],
) {
  const list = (lang: 'fr' | 'en') => awaited.map((one) => `- ${one[lang]}`).join('\n');
  return {
    subject: `${session.fr} : votre avis est attendu`,
    body: `Bonjour,\n\nLe comité attend encore votre avis sur :\n${list('fr')}\n\nCe que vous avez déjà écrit est gardé.\n\n—\n\nHello,\n\nThe committee still awaits your opinion on:\n${list('en')}\n\nWhat you already wrote is kept.\n`,
  };
}

export function reopeningMail(dossier: { fr: string; en: string }, why: string) {
  return {
    subject: `Votre avis est rouvert`,
    body: `Bonjour,\n\nL’équipe du programme a rouvert un de vos avis, et dit pourquoi :\n${why}\n\nIl ne compte plus tant que vous ne l’avez pas rendu de nouveau :\n${dossier.fr}\n\n—\n\nHello,\n\nThe programme’s team opened one of your opinions again, and said why (above).\nIt no longer counts until you give it again:\n${dossier.en}\n`,
  };
}

/** What the office reads and asks when it tries other weights, a threshold, a number of labels. */
export const whatIfWords = {
  title: { fr: 'Et si ?', en: 'What if?' },
  lead: {
    fr: 'Le classement tel qu’il serait avec d’autres poids, un seuil ou un nombre de labels, à côté du classement réel. Aucune note ne change : le comité décide.',
    en: 'The ranking as it would be with other weights, a threshold or a number of labels, beside the real one. No score changes: the committee decides.',
  },
  results: { fr: 'Résultats des expertises', en: 'Results of the reviews' },
  ask: { fr: 'L’hypothèse', en: 'The hypothesis' },
  weights: { fr: 'Poids des critères', en: 'Weights of the criteria' },
  weightsHint: {
    fr: '0 : le critère ne compte pas. Laissé vide, le poids est celui de l’appel.',
    en: '0: the criterion does not count. Left empty, the weight is that of the call.',
  },
  limits: { fr: 'Limites', en: 'Limits' },
  limitsHint: { fr: 'Laissez vide ce que vous ne limitez pas.', en: 'Leave empty what you do not limit.' },
  threshold: {
    fr: (max: string) => `Note minimale, sur ${max}`,
    en: (max: string) => `Lowest score, out of ${max}`,
  },
  places: { fr: 'Nombre de labels', en: 'Number of labels' },
  budget: { fr: 'Budget, en euros', en: 'Budget, in euros' },
  each: { fr: 'Coût d’un label, en euros', en: 'Cost of one label, in euros' },
  see: { fr: 'Voir le classement', en: 'See the ranking' },
  ranking: { fr: 'Le classement', en: 'The ranking' },
  onPaper: {
    fr: 'Hypothèse, calculée sur les avis comptés à cette heure. Ce n’est ni un avis ni une décision.',
    en: 'A hypothesis, worked out from the opinions that count by now. It is neither an advice nor a decision.',
  },
  room: {
    fr: (room: string) => `Place pour ${room} au plus.`,
    en: (room: string) => `Room for ${room} at most.`,
  },
  none: {
    fr: 'Aucun avis ne compte encore : il n’y a rien à classer.',
    en: 'No opinion counts yet: there is nothing to rank.',
  },
  apart: {
    fr: 'Attention : des groupes de dossiers n’ont aucun expert en commun. Leurs notes ne se comparent pas, et ce classement les mêle.',
    en: 'Beware: some groups of dossiers have no expert in common. Their scores cannot be compared, and this ranking mixes them.',
  },
  dossier: { fr: 'Dossier', en: 'Dossier' },
  rank: { fr: 'Rang réel', en: 'Real rank' },
  mean: { fr: 'Note réelle', en: 'Real score' },
  rankIf: { fr: 'Rang si…', en: 'Rank if…' },
  meanIf: { fr: 'Note si…', en: 'Score if…' },
  outcome: { fr: 'Dans l’hypothèse', en: 'In the hypothesis' },
  kept: { fr: 'serait retenu', en: 'would be kept' },
  below: { fr: 'sous le seuil', en: 'below the threshold' },
  full: { fr: 'au-delà du nombre', en: 'beyond the number' },
  tie: { fr: 'à égalité à la limite', en: 'tied at the limit' },
  unknown: { fr: 'sans avis', en: 'without opinion' },
  keep: { fr: 'Garder cette hypothèse', en: 'Keep this hypothesis' },
  keepHint: {
    fr: 'Avec votre nom et la date. Seules les questions posées sont gardées, jamais le résultat.',
    en: 'With your name and the date. Only what was asked is kept, never what came out.',
  },
  name: { fr: 'Nom de l’hypothèse', en: 'Name of the hypothesis' },
  past: { fr: 'Hypothèses gardées', en: 'Hypotheses kept' },
  pastNone: { fr: 'Aucune pour l’instant.', en: 'None yet.' },
  keptBy: {
    fr: (who: string, when: string) => `gardée par ${who}, le ${when}`,
    en: (who: string, when: string) => `kept by ${who}, on ${when}`,
  },
  erased: { fr: 'une personne effacée', en: 'an erased person' },
  NOT_A_WEIGHT: { fr: 'Un poids va de 0 à 100', en: 'A weight goes from 0 to 100' },
  WEIGHTS_ALL_ZERO: { fr: 'Un critère au moins doit compter', en: 'One criterion at least must count' },
  NOT_ON_SCALE: {
    fr: 'La note minimale est sur l’échelle des notes',
    en: 'The lowest score is on the scale of scores',
  },
  NOT_A_COUNT: {
    fr: 'Le nombre de labels est un entier, 1 ou plus',
    en: 'The number of labels is a whole number, 1 or more',
  },
  NOT_AN_AMOUNT: {
    fr: 'Un montant est un nombre entier d’euros, 1 ou plus',
    en: 'An amount is a whole number of euros, 1 or more',
  },
  AMOUNTS_TOGETHER: {
    fr: 'Le budget et le coût d’un label vont ensemble',
    en: 'The budget and the cost of one label go together',
  },
  NAME_WANTED: { fr: 'Donnez un nom à cette hypothèse', en: 'Give this hypothesis a name' },
  NAME_TOO_LONG: { fr: 'Le nom tient en 200 caractères', en: 'The name fits in 200 characters' },
} as const;
