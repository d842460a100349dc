import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const certificatesData: DataDeclaration = {
  download: { none: 'The fund’s records' },
  tables: {
    'funding.certificate': { text: 'content' },
    'funding.payment_mandate': { text: 'number reason' },
  },
};
