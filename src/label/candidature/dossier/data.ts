import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const dossierData: DataDeclaration = {
  purpose: 'labels',
  download: 'candidatures/',
  tables: {
    'label.answer': {
      plain: 'question readiness',
      text: 'text blank_reason',
      authors: { label: 'edited_by' },
    },
    'label.answer_revision': {
      plain: 'question readiness',
      text: 'text blank_reason',
      authors: { label: 'edited_by' },
      download: { none: 'History: the download has the current values' },
    },
    'label.counted_figure': { text: 'content', authors: { label: 'person_id mandate_id' } },
    'label.dossier_asset': {
      plain: 'kind id',
      text: 'content',
      files: {
        key: `candidature_id, ', ', kind, ', ', id`,
        hashes: [`jsonb_path_query(content, 'strict $.**.sha256') #>> '{}'`],
        name: {
          fr: ['image de dossier', 'images de dossier'],
          en: ['application picture', 'application pictures'],
        },
      },
    },
    'label.figure_choice': { plain: 'indicator', text: 'blank_reason', authors: { label: 'edited_by' } },
    'label.governance': { text: 'content', authors: { label: 'edited_by' } },
    'label.piece_blank': { plain: 'slot', text: 'reason', authors: { label: 'person_id mandate_id' } },
    'label.questionnaire_draft': { text: 'content', authors: { label: 'edited_by' } },
  },
};
