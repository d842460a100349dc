import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const paymentsData: DataDeclaration = {
  purpose: 'funding',
  download: { none: 'The fund’s records' },
  tables: {
    'funding.approval': { plain: 'unsigned', text: 'account_reason', authors: { funding: 'person_id' } },
    'funding.bank_account': { text: 'iban holder details', authors: { funding: 'given_by' } },
    'funding.explanation': { text: 'said' },
    'funding.foreign_receipt': { plain: 'currency', text: 'label' },
    'funding.payment_file': { text: 'body' },
    'funding.resending': {},
    'funding.sending': {},
    'funding.statement': {
      plain: 'iban standing print file_sha256 format',
      text: 'reference',
      files: {
        hashes: ['file_sha256'],
        name: { fr: ['relevé bancaire', 'relevés bancaires'], en: ['bank statement', 'bank statements'] },
      },
    },
    'funding.statement_line': {
      page: "'/financements/releves/lignes/' || id",
      plain: 'end_to_end_id',
      text: 'bank_references label',
    },
  },
};
