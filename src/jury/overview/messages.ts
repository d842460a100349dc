import { counted } from '#kit/base/grammar.ts';

export const roundWords = {
  count: {
    fr: (count: number) => counted(count, 'fr', 'candidature'),
    en: (count: number) => counted(count, 'en', 'application'),
  },
  none: { fr: 'Aucune candidature pour le moment', en: 'No applications yet' },
  noneHint: {
    fr: 'Leurs étapes, les retards et les notes s’afficheront ici.',
    en: 'Their stages, any delays and the scores will appear here.',
  },
  toList: { fr: 'Voir la liste', en: 'See the list' },
  unassigned: { fr: 'À répartir', en: 'To assign' },
  awaited: { fr: 'En attente d’avis', en: 'Awaiting reviews' },
  reviewed: { fr: 'Avec tous leurs avis', en: 'Fully reviewed' },
  decided: { fr: 'Examen terminé', en: 'Review over' },
  jurors: {
    fr: (count: number) => counted(count, 'fr', 'juré'),
    en: (count: number) => counted(count, 'en', 'juror'),
  },
  experts: {
    fr: (count: number) => counted(count, 'fr', 'expert'),
    en: (count: number) => counted(count, 'en', 'expert'),
  },
  late: { fr: (who: string) => `${who} en retard`, en: (who: string) => `${who} overdue` },
  waitingFor: { fr: (who: string) => `En attente : ${who}`, en: (who: string) => `Waiting for ${who}` },
  nobodyAwaited: { fr: 'Aucun avis en attente', en: 'No reviews awaited' },
  replyDue: {
    fr: (day: string) => `Réponse attendue pour le ${day}`,
    en: (day: string) => `Reply due ${day}`,
  },
  checkDue: {
    fr: (day: string) => `Vérification attendue pour le ${day}`,
    en: (day: string) => `Check due ${day}`,
  },
  lateBadge: { fr: 'En retard', en: 'Late' },
  follow: { fr: 'Suivre les avis', en: 'Follow the reviews' },
  dueOn: { fr: (day: string) => `Avis attendus pour le ${day}`, en: (day: string) => `Reviews due ${day}` },
  given: {
    fr: (count: string) => `Avis rendus : ${count}`,
    en: (count: string) => `Reviews given: ${count}`,
  },
  others: {
    fr: (count: number) => `Et ${counted(count, 'fr', 'autre')}`,
    en: (count: number) => `And ${count} more`,
  },
  scores: {
    fr: (max: string) => `Notes comparées, sur ${max}`,
    en: (max: string) => `Scores compared, out of ${max}`,
  },
  toRanking: { fr: 'Tout le classement', en: 'Full ranking' },
  noScore: { fr: 'Aucune candidature n’est encore notée.', en: 'No application has a score yet.' },
  legend: {
    fr: 'Le point est la moyenne. La barre va de la note la plus basse à la plus haute.',
    en: 'The dot is the mean. The bar runs from the lowest score to the highest.',
  },
  range: {
    fr: (low: string, high: string) => `de ${low} à ${high}`,
    en: (low: string, high: string) => `from ${low} to ${high}`,
  },
  unscored: {
    fr: (count: number) => `Sans note : ${count}.`,
    en: (count: number) => `Without a score: ${count}.`,
  },
} as const;
