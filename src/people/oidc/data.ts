import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const oidcData: DataDeclaration = {
  purpose: 'accounts',
  download: { none: 'Accounts and their mail: each person exports their own' },
  tables: {
    'people.oidc_identity': {
      personal: 'issuer subject',
      people: { person_id: { kind: 'sign_in', erase: 'delete', exported: 'rows' } },
    },
  },
};
