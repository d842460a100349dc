import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const committeeData: DataDeclaration = {
  purpose: 'funding',
  download: { none: 'The fund’s records' },
  tables: {
    'funding.committee': { text: 'act' },
    'funding.committee_member': {
      text: 'capacity act',
      people: { person_id: { kind: 'funding', erase: 'keep', exported: 'rows' } },
    },
    'funding.committee_revocation': {
      text: 'act',
      people: { person_id: { kind: 'funding', erase: 'keep', exported: 'rows' } },
    },
    'funding.referral': { text: 'question note' },
  },
};
