import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const credentialsData: DataDeclaration = {
  download: { none: 'Public: each credential has its own address' },
  tables: {
    'proof.credential': { plain: 'kind source origin key_id sha256', text: 'holder document' },
  },
};
