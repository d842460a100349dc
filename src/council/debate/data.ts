import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const debateData: DataDeclaration = {
  purpose: 'council',
  download: { none: 'A council’s records, which have their own exports' },
  tables: {
    'council.amendment': {
      text: 'text',
      people: { author_seat_id: { kind: 'council', erase: 'keep', exported: 'own_rows' } },
    },
    'council.closed_session': { plain: 'requested_by result' },
    'council.closed_session_end': {},
    'council.closed_session_requester': {
      people: { seat_id: { kind: 'council', erase: 'keep', exported: 'own_rows' } },
    },
    'council.group_time': {},
    'council.intervention': {
      plain: 'kind asked_by',
      text: 'speaker',
      people: { seat_id: { kind: 'council', erase: 'keep', exported: 'own_rows' } },
    },
    'council.intervention_event': { plain: 'kind' },
    'council.speaker_order': { plain: 'intervention_ids' },
  },
};
