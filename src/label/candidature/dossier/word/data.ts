import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const wordImportData: DataDeclaration = {
  purpose: 'labels',
  download: { none: 'Working state, of no use outside Totem' },
  tables: {
    'label.word_import': {
      plain: 'state places changes',
      text: 'file_name content',
      authors: { label: 'person_id mandate_id' },
      files: {
        hashes: [`jsonb_path_query(content, 'lax $.pictures[*].sha256') #>> '{}'`],
        name: {
          fr: ['image de fichier Word', 'images de fichiers Word'],
          en: ['picture from a Word file', 'pictures from Word files'],
        },
      },
      expires: {
        from: 'at',
        days: 30,
        erase: 'delete',
        about: { fr: 'Fichiers Word lus pour un dossier', en: 'Word files read for an application' },
      },
      page: "(select '/candidatures/' || slug from label.candidature where id = candidature_id) || '/dossier/word'",
    },
  },
};
