export const figureWords = {
  notMeasured: { fr: 'non mesuré depuis le dossier', en: 'not measured since the application' },
  notMeasuredSince: {
    fr: (date: string, isDay: boolean) => `non mesuré depuis ${isDay ? 'le ' : ''}${date}`,
    en: (date: string, _isDay: boolean) => `not measured since ${date}`,
  },
  DEFINITION: { fr: 'définitions différentes', en: 'different definitions' },
  betweenFloors: { fr: 'avec les tranches à leur minimum', en: 'with brackets at their lower end' },
  declared: {
    fr: (reason: string) => `Déclarés comparables : ${reason}`,
    en: (reason: string) => `Declared comparable: ${reason}`,
  },
  filed: {
    fr: (text: string) => `Dans le dossier : ${text}`,
    en: (text: string) => `In the application: ${text}`,
  },
  proof: { fr: 'Source', en: 'Source' },
  target: { fr: 'Cible', en: 'Target' },
  reached: { fr: 'Atteinte', en: 'Reached' },
  inProgress: { fr: 'En cours', en: 'In progress' },
  missed: { fr: 'Non atteinte', en: 'Not reached' },
  progress: {
    fr: (percent: number) => `Avancement : ${percent} %`,
    en: (percent: number) => `Progress: ${percent}%`,
  },
  targetChanged: { fr: 'cible modifiée', en: 'target changed' },
  edit: { fr: 'Mesurer ou comparer', en: 'Measure or compare' },
  hint: {
    fr: 'Le territoire et l’autorité le liront avec le prochain rapport. Videz la valeur ou le motif pour les retirer.',
    en: 'The territory and the authority will read this with the next report. Clear the value or the reason to remove it.',
  },
  measure: { fr: 'Nouvelle mesure', en: 'New measurement' },
  value: { fr: 'Valeur', en: 'Value' },
  asOf: { fr: 'Date de la mesure', en: 'Date of the measurement' },
  perimeter: { fr: 'Périmètre', en: 'Scope' },
  sourceHint: {
    fr: 'L’enquête ou le document qui donne ce chiffre.',
    en: 'The survey or document that gives this figure.',
  },
  reason: { fr: 'Pourquoi ces deux chiffres sont comparables', en: 'Why these two figures can be compared' },
  reasonHint: {
    fr: 'Si leur unité ou leur périmètre sont écrits différemment, mais qu’ils comptent la même chose.',
    en: 'If their unit or scope is worded differently, but they count the same thing.',
  },
  save: { fr: 'Enregistrer le chiffre', en: 'Save the figure' },
} as const;

export const measureRefusals = {
  NOTHING_TO_COMPARE: {
    fr: 'Il faut une valeur de départ et une nouvelle mesure pour les comparer.',
    en: 'A comparison needs a baseline and a new measurement.',
  },
  DEFINITIONS_DIFFER: {
    fr: 'Ces deux chiffres ont été calculés selon des définitions différentes. Saisissez une nouvelle mesure.',
    en: 'These two figures were calculated under different definitions. Enter a new measurement.',
  },
  MEASURED_EARLIER: {
    fr: 'Cette date précède celle de la valeur de départ.',
    en: 'This date is earlier than that of the baseline.',
  },
} as const;
