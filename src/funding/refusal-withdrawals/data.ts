import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const refusalWithdrawalsData: DataDeclaration = {
  download: 'financements/',
  tables: {
    'funding.refusal_withdrawal': { text: 'reasons' },
  },
};
