import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const dossierImportData: DataDeclaration = {
  purpose: 'labels',
  download: { none: 'The territory holds the dossier on its own site' },
  tables: {
    'label.dossier_import': {
      plain: 'territory_id home_id state call_slug site_url public_key',
      text: 'report',
      authors: { label: 'person_id mandate_id' },
    },
  },
};
