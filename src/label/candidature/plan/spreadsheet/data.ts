import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const planImportData: DataDeclaration = {
  purpose: 'labels',
  download: { none: 'Working state, of no use outside Totem' },
  tables: {
    'label.plan_import': {
      text: 'file_name changes',
      expires: {
        from: 'at',
        days: 30,
        erase: 'delete',
        about: { fr: 'Imports d’un plan, pour leur annulation', en: 'Imports of a plan, kept to undo them' },
      },
      page: "(select '/candidatures/' || slug from label.candidature where id = candidature_id) || '/dossier/plan/import'",
    },
  },
};
