// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const submissionExportNames = {
  organisation: { fr: 'Organisation', en: 'Organisation' },
  kind: {
    fr: 'Type d’organisation',
    en: 'Type of organisation',
  },
  summary_en: { fr: 'Résumé en anglais', en: 'Summary in English', isLast: true },
  demandeur: { fr: 'Demandeur', en: 'Requested by' },
  courriel: { fr: 'Adresse électronique', en: 'E-mail address' },
  date: { fr: 'Date', en: 'Date' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      waiting: { fr: 'En attente', en: 'Pending' },
      accepted: { fr: 'Acceptée', en: 'Accepted' },
      refused: { fr: 'Refusée', en: 'Refused' },
    },
  },
} as const satisfies ExportNames;
