import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const agendaData: DataDeclaration = {
  download: { none: 'A council’s records, which have their own exports' },
  tables: {
    'council.draft_item': {
      plain: 'subject matter_code nature kind',
      text: 'title_fr title_en object rapporteur post',
    },
    'council.draft_removal': {},
    'council.item_note': { text: 'text' },
    'council.item_text': { plain: 'item_id', text: 'report visas recitals articles' },
    'council.sitting_plan': { plain: 'notice venue', text: 'place urgency_reason' },
  },
};
