import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const councilNoteData: DataDeclaration = {
  download: { none: 'Downloaded from its dossier, as PDF or DOCX' },
  tables: {
    'label.council_note': {
      plain: 'council council_id',
      text: 'project pledges sent owners written',
      page: "(select '/candidatures/' || slug from label.candidature where id = candidature_id) || '/dossier/notes/' || id",
    },
  },
};
