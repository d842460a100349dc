import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const envelopesData: DataDeclaration = {
  download: { none: 'The fund’s records' },
  tables: {
    'funding.closing': { text: 'act' },
    'funding.envelope': {
      page: "'/financements/enveloppes/' || slug",
      plain: 'slug axis standing funder_siret iban',
      text: 'name funder_name',
    },
    'funding.management': { text: 'act' },
    'funding.payment_method': { plain: 'method iban' },
  },
};
