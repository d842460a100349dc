// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const postExportNames = {
  titre: { fr: 'Titre', en: 'Title' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      draft: { fr: 'Brouillon', en: 'Draft' },
      scheduled: { fr: 'Programmée', en: 'Scheduled' },
      published: { fr: 'Publiée', en: 'Published' },
      unpublished: { fr: 'Dépubliée', en: 'Unpublished' },
      deleted: { fr: 'Supprimée', en: 'Deleted' },
    },
  },
  date: { fr: 'Date de publication', en: 'Publication date' },
} as const satisfies ExportNames;
