import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const deMinimisData: DataDeclaration = {
  download: { none: 'The fund’s records' },
  tables: {
    'funding.de_minimis_basis': { plain: 'instrument regime', text: 'added excluded reason' },
    'funding.de_minimis_check': { text: 'reason' },
    'funding.de_minimis_declaration': { text: 'aid_number' },
  },
};
