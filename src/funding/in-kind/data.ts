import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const inKindData: DataDeclaration = {
  download: { none: 'The fund’s records' },
  tables: {
    'funding.in_kind': {
      plain: 'standing giver_siret beneficiary_siret beneficiary_rna',
      text: 'giver_name beneficiary_name what unit method act evidence_url',
    },
    'funding.in_kind_reversal': { text: 'reason' },
  },
};
