import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const decisionsData: DataDeclaration = {
  download: 'financements/',
  tables: {
    'funding.bulk_decision': { plain: 'key kind', text: 'results', download: { none: 'The fund’s records' } },
    'funding.decision': { plain: 'outcome first_of', text: 'act reasons vote' },
    'funding.proposal': {
      page: "'/financements/dossiers/' || application_id",
      plain: 'seat pari_passu',
      text: 'repayment',
    },
    'funding.valuation': { text: 'method', download: { none: 'The fund’s records' } },
  },
};
