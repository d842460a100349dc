import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const memberImportData: DataDeclaration = {
  purpose: 'council',
  download: { none: 'A council’s records, which have their own exports' },
  tables: {
    'council.member_precedence': {
      personal: 'born',
      people: { person_id: { kind: 'account', erase: 'delete', exported: 'rows' } },
    },
    'council.renewal': {},
  },
};
