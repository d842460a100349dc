import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { settledMinutes } from './download.page.ts';

export const minutesData: DataDeclaration = {
  purpose: 'council',
  download: { none: 'A council’s records, which have their own exports' },
  documents: [settledMinutes],
  tables: {
    'council.item_record': { text: 'report summary', authors: { council: 'edited_by' } },
    'council.minutes_adoption': { text: 'corrections' },
    'council.minutes_signature': {
      plain: 'capacity',
      people: { seat_id: { kind: 'council', erase: 'keep', exported: 'rows' } },
    },
    'council.minutes_submission': { plain: 'sha256' },
    'council.minutes_version': {
      plain: 'sha256 site_url',
      text: 'content',
      authors: { council: 'frozen_by' },
    },
    'council.sitting_excuse': { people: { seat_id: { kind: 'council', erase: 'keep', exported: 'rows' } } },
    'council.sitting_secretary': {
      people: { seat_id: { kind: 'council', erase: 'keep', exported: 'rows' } },
    },
  },
};
