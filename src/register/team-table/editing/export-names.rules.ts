// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const archiveExportNames = {
  nom: { fr: 'Nom', en: 'Name' },
  date: { fr: 'Archivée le', en: 'Archived on' },
  motif: { fr: 'Motif', en: 'Reason' },
} as const satisfies ExportNames;
