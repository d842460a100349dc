import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const writingData: DataDeclaration = {
  purpose: 'labels',
  download: { none: 'Working state, of no use outside Totem' },
  tables: {
    'label.question_comment': {
      plain: 'question',
      text: 'said',
      people: { person_id: { kind: 'label', erase: 'keep', exported: 'own_rows' } },
      authors: { label: 'mandate_id' },
      page: "(select '/candidatures/' || slug from label.candidature where id = candidature_id) || '/dossier/questions/' || question || '/commentaires'",
    },
    'label.question_owner': {
      plain: 'question',
      people: { person_id: { kind: 'account', erase: 'delete', exported: 'count' } },
    },
  },
};
