import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { isInOffice, isNamedInMinutes } from './erasure.queries.ts';

export const membersData: DataDeclaration = {
  purpose: 'council',
  download: { none: 'A council’s records, which have their own exports' },
  tables: {
    'council.member_commune': {
      personal: 'commune',
      people: { person_id: { kind: 'council', erase: 'keep', exported: 'rows' } },
    },
    'council.seat': {
      plain: 'begun_by ended_by',
      people: { person_id: { kind: 'council', erase: 'keep', exported: 'rows' } },
      standsForPerson: true,
    },
    'council.substitute': {
      plain: 'ended_by',
      people: { person_id: { kind: 'council', erase: 'keep', exported: 'rows' } },
      standsForPerson: true,
    },
  },
  keepsName: { minutes: isNamedInMinutes },
  isInOffice,
};
