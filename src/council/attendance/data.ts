import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const attendanceData: DataDeclaration = {
  purpose: 'council',
  download: { none: 'A council’s records, which have their own exports' },
  tables: {
    'council.item_chair': {
      plain: 'cause',
      text: 'reason',
      people: { seat_id: { kind: 'council', erase: 'keep', exported: 'rows' } },
    },
    'council.known_interest': {
      people: { seat_id: { kind: 'council', erase: 'keep', exported: 'own_rows' } },
    },
    'council.presence_attempt': {
      plain: 'result',
      people: { seat_id: { kind: 'council', erase: 'keep', exported: 'own_rows' } },
    },
    'council.presence_code': { plain: 'code' },
    'council.presence_event': {
      plain: 'kind',
      people: {
        seat_id: { kind: 'council', erase: 'keep', exported: 'rows' },
        substitute_id: { kind: 'council', erase: 'keep', exported: 'rows' },
      },
    },
    'council.proxy': {
      plain: 'illness origin state',
      people: {
        grantor_seat_id: { kind: 'council', erase: 'keep', exported: 'own_rows' },
        holder_seat_id: { kind: 'council', erase: 'keep', exported: 'count' },
      },
    },
    'council.recusal': {
      plain: 'kind origin',
      people: { seat_id: { kind: 'council', erase: 'keep', exported: 'own_rows' } },
    },
  },
};
