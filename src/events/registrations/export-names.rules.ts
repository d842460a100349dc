// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const registrationExportNames = {
  nom: { fr: 'Prénom et nom', en: 'Full name' },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  courriel: { fr: 'Adresse électronique', en: 'E-mail address' },
  etat: {
    fr: 'Inscription',
    en: 'Registration',
    values: {
      registered: { fr: 'Confirmée', en: 'Confirmed' },
      waiting: { fr: 'Liste d’attente', en: 'Waiting list' },
      cancelled: { fr: 'Annulée', en: 'Cancelled' },
    },
  },
  presence: {
    fr: 'Présence',
    en: 'Attendance',
    values: {
      oui: { fr: 'Présent', en: 'Present' },
      non: { fr: 'Présence non pointée', en: 'Not checked in' },
    },
  },
  date: { fr: 'Date d’inscription', en: 'Registered on' },
} as const satisfies ExportNames;
