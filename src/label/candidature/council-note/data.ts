import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const councilNoteData: DataDeclaration = {
  download: { none: 'Downloaded from its dossier, as PDF, DOCX or PPTX' },
  tables: {
    'label.council_note': {
      plain: 'council council_id',
      text: 'project pledges sent owners written',
      files: {
        hashes: [`jsonb_path_query(sent, 'strict $.**.sha256') #>> '{}'`],
        name: {
          fr: ['image envoyée à un conseil', 'images envoyées à un conseil'],
          en: ['picture sent to a council', 'pictures sent to a council'],
        },
      },
      page: "(select '/candidatures/' || slug from label.candidature where id = candidature_id) || '/dossier/notes/' || id",
    },
    'label.talk': {
      plain: 'candidature_id',
      text: 'slides',
      files: {
        key: 'candidature_id',
        hashes: [`jsonb_path_query(slides, 'strict $.**.sha256') #>> '{}'`],
        name: {
          fr: ['image d’une présentation', 'images de présentations'],
          en: ['picture of a talk', 'pictures of talks'],
        },
      },
    },
  },
};
