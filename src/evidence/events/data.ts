import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const eventsData: DataDeclaration = {
  download: 'chronologie.csv',
  tables: {
    'evidence.event': {
      plain: 'key topic at not_before not_after date_mark mark',
      text: 'date_words_fr date_words_en title_fr title_en text_fr text_en',
    },
    'evidence.event_source': {},
    'evidence.event_withdrawal': { authors: { publishing: 'withdrawn_by' } },
  },
};
