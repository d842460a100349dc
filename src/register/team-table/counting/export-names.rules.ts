// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const countingExportNames = {
  nom: { fr: 'Entreprise', en: 'Company' },
  verifier: {
    fr: 'À vérifier',
    en: 'To check',
    values: {
      size: { fr: 'Grand employeur', en: 'Large employer' },
      town: { fr: 'Commune inconnue', en: 'Town not known' },
    },
  },
  compte: {
    fr: 'Ce qui est compté',
    en: 'What is counted',
    values: {
      whole: { fr: 'Emplois et levées', en: 'Jobs and funding' },
      large: { fr: 'Emplois locaux et levées', en: 'Local jobs and funding' },
      local_site: { fr: 'Emplois locaux', en: 'Local jobs' },
      outside: { fr: 'Rien : hors du périmètre', en: 'Nothing: outside the area' },
      unknown_town: { fr: 'Rien : commune inconnue', en: 'Nothing: town not known' },
      excluded: { fr: 'Rien : choix de l’équipe', en: 'Nothing: the team’s choice' },
    },
  },
  commune: { fr: 'Commune', en: 'Town' },
  effectif: { fr: 'Effectif total', en: 'Total headcount' },
  emplois: { fr: 'Emplois locaux', en: 'Local jobs' },
} as const satisfies ExportNames;
