import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const amendmentsData: DataDeclaration = {
  download: 'financements/',
  tables: {
    'funding.amendment': { plain: 'siret', text: 'reasons beneficiary country registration parties' },
    'funding.amendment_decision': { text: 'act vote' },
  },
};
