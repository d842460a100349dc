// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const contactFieldExportNames = {
  name: { fr: 'Nom', en: 'Name' },
  firstName: { fr: 'Prénom', en: 'First name' },
  jobTitle: { fr: 'Fonction', en: 'Job title' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  phone: { fr: 'Téléphone', en: 'Phone' },
  main: { fr: 'Contact principal', en: 'Main contact' },
} as const satisfies ExportNames;

export const contactExportNames = {
  organisation: { fr: 'Organisation', en: 'Organisation' },
} as const satisfies ExportNames;

export const deletedExportNames = {
  nom: { fr: 'Contact ou note', en: 'Contact or note' },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  type: {
    fr: 'Type',
    en: 'Type',
    values: {
      contact: { fr: 'Contact', en: 'Contact' },
      note: { fr: 'Note', en: 'Note' },
    },
  },
  date: { fr: 'Date de suppression', en: 'Deleted on' },
} as const satisfies ExportNames;
