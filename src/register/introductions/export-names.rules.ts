// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const introductionExportNames = {
  organisation: { fr: 'Organisation', en: 'Organisation' },
  demandeur: { fr: 'Demandeur', en: 'Requested by' },
  structure: { fr: 'Organisation du demandeur', en: 'Their organisation' },
  courriel: { fr: 'Adresse électronique', en: 'E-mail address' },
  message: { fr: 'Message', en: 'Message' },
  date: { fr: 'Date', en: 'Date' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      waiting: { fr: 'En attente', en: 'Waiting' },
      forwarded: { fr: 'Transmise', en: 'Forwarded' },
      declined: { fr: 'Refusée', en: 'Declined' },
      unsent: { fr: 'Acceptée, sans envoi', en: 'Accepted, not sent' },
    },
  },
} as const satisfies ExportNames;
