import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const commitmentsData: DataDeclaration = {
  purpose: 'publishing',
  download: 'candidatures/',
  tables: {
    'evidence.commitment_report': {
      plain: 'subject member_id',
      text: 'content',
      download: { none: 'A copy of what another site publishes' },
    },
    'evidence.commitment': {
      page: "'/engagements/' || id",
      plain: 'key subject kind due due_mark as_of mark',
      text: `target wording_fr wording_en owner amount_reason_fr amount_reason_en due_words_fr due_words_en
        note_fr note_en`,
      authors: { label: 'added_by' },
    },
    'evidence.commitment_event': {
      plain: 'at kind due mark resolution_id',
      text: 'words_fr words_en',
      authors: { label: 'added_by' },
    },
    'evidence.commitment_resolution': { plain: 'resolution_id', text: 'terms' },
    'evidence.commitment_publication': { authors: { label: 'published_by' } },
  },
};
