import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { isNamedInAccounts } from './erasure.queries.ts';

export const ledgerData: DataDeclaration = {
  purpose: 'funding',
  download: { none: 'The fund’s records' },
  tables: {
    'funding.account': { plain: 'name scope' },
    'funding.balance': { plain: 'holder_id account' },
    'funding.entry': {
      page: "'/financements/ecritures/' || id",
      plain: 'key kind',
      text: 'act bank_reference',
      authors: { funding: 'person_id' },
    },
    'funding.move': { plain: 'kind credit debit side' },
    'funding.turnover': { plain: 'grain account' },
  },
  keepsName: { accounts: isNamedInAccounts },
};
