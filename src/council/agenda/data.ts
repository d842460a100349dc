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
    'council.item_slides': {
      plain: 'item_id subject',
      text: 'deck note articles',
      files: {
        key: 'item_id',
        hashes: [`jsonb_path_query(deck, 'strict $.**.sha256') #>> '{}'`],
        name: {
          fr: ['image de diapositive', 'images de diapositives'],
          en: ['slide picture', 'slide pictures'],
        },
      },
    },
    'council.item_text': { plain: 'item_id', text: 'report visas recitals articles' },
    'council.shared_text': {},
    'council.sitting_plan': { plain: 'notice venue', text: 'place urgency_reason' },
  },
};
