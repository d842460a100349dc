// The texts of the DOCX files that releases 27228120 and b8768ae6 issued. They must not change.
export const legacyWords = {
  colon: { fr: '\u00a0: ', en: ': ' },
  unknown: { fr: 'non connu', en: 'not known' },
  computed: { fr: 'recalculé', en: 'recalculated' },
  contents: { fr: 'Sommaire', en: 'Contents' },
  headlines: { fr: 'L’année en chiffres', en: 'The year in figures' },
  method: { fr: 'Méthode', en: 'Method' },
  notes: { fr: 'Définitions et sources', en: 'Definitions and sources' },
  forNotes: { fr: (numbers: string) => `Pour ${numbers}.`, en: (numbers: string) => `For ${numbers}.` },
  openNote: { fr: 'Définition et source', en: 'Definition and source' },
  definition: { fr: 'Définition', en: 'Definition' },
  perimeter: { fr: 'Périmètre', en: 'Scope' },
  source: { fr: 'Source', en: 'Source' },
  day: { fr: 'Date du relevé', en: 'Data as of' },
  coverage: { fr: 'Couverture', en: 'Coverage' },
  valueOf: { fr: (year: number) => `Valeur ${year}`, en: (year: number) => `${year} value` },
  fromReport: {
    fr: (year: number) => `Reprise du rapport ${year}.`,
    en: (year: number) => `Taken from the ${year} report.`,
  },
  fromData: {
    fr: (day: string) => `Recalculée le ${day}.`,
    en: (day: string) => `Recalculated on ${day}.`,
  },
  readOn: {
    fr: (day: string) => `Chiffres relevés le ${day}.`,
    en: (day: string) => `Figures as of ${day}.`,
  },
  notOver: { fr: 'L’année n’était pas terminée.', en: 'The year had not yet ended.' },
  methodText: {
    fr: [
      'Une valeur manquante n’est pas comptée comme zéro. Un total peut varier parce que le nombre d’organisations comptées a changé : ce nombre est indiqué pour chaque année.',
      'Les valeurs de l’année précédente sont celles de son rapport publié. À défaut, elles portent la mention «\u00a0recalculé\u00a0» et viennent des données actuelles.',
      'Secret statistique : les données confidentielles ne sont additionnées que si elles viennent d’au moins trois entreprises et qu’aucune n’en représente plus de 85 %. Sinon, seules les données publiques sont comptées.',
    ],
    en: [
      'A missing value is not counted as zero. A total may change because the number of organisations counted has changed: that number is given for each year.',
      'The previous year’s values come from that year’s published report. If they are not available there, they come from the current data and are marked "recalculated".',
      'Statistical confidentiality: confidential data is added up only if it comes from at least three companies and none makes up more than 85% of it. Otherwise only public data is counted.',
    ],
  },
  noteHint: {
    fr: 'Les numéros entre crochets renvoient aux définitions et aux sources, à la fin du rapport.',
    en: 'Numbers in square brackets refer to the definitions and sources at the end of the report.',
  },
  publication: { fr: 'Publication', en: 'Publication' },
  figures: { fr: 'Données', en: 'Data' },
  correction: { fr: 'Correction', en: 'Correction' },
  title: { fr: (year: number) => `Rapport annuel ${year}`, en: (year: number) => `Annual report ${year}` },
  edition: {
    fr: (number: number, day: string) => `Édition ${number} du ${day}`,
    en: (number: number, day: string) => `Edition ${number}, dated ${day}`,
  },
  // Only in 27228120.
  byNumber: { fr: 'Notes, dans l’ordre du rapport', en: 'Notes, in order of appearance' },
  figure: { fr: 'Chiffre', en: 'Figure' },
  unknownIsNotZero: {
    fr: 'Une valeur non connue n’est pas comptée comme zéro. Un total peut varier parce que le nombre d’organisations comptées a changé : ce nombre est indiqué pour chaque année.',
    en: 'A value that is not known is not counted as zero. A total may change because the number of organisations counted has changed: that number is given for each year.',
  },
} as const;
