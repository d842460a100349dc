import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { emailChangeLinkKind } from '../links/kinds.rules.ts';

export const accountData: DataDeclaration = {
  purpose: 'accounts',
  download: { none: 'Accounts and their mail: each person exports their own' },
  tables: {
    'people.email_change': {
      personal: 'email',
      people: {
        person_id: { kind: 'account', erase: 'delete', exported: 'rows' },
        // Another account's request to move to this address.
        token_hash: {
          kind: 'account',
          erase: 'delete',
          exported: 'withheld',
          through: ['people.email_change', 'token_hash', 'email'],
        },
      },
      addressFrom: 'owner',
      address: { email: 'email', id: 'md5(token_hash)::uuid' },
    },
    'people.former_name': {
      personal: 'name',
      people: { person_id: { kind: 'account', erase: 'delete', exported: 'rows' } },
      addressFrom: 'copy',
      address: {
        email: '(select email from people.person where id = person_id)',
        name: 'name',
        id: 'person_id',
      },
    },
  },
  links: [emailChangeLinkKind],
};
