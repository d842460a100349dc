import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { signInLinkKind } from '../links/kinds.rules.ts';
import { signInRequestTopic } from '../waiting-mail/held.queries.ts';

export const signInData: DataDeclaration = {
  purpose: 'accounts',
  download: { none: 'Accounts and their mail: each person exports their own' },
  mail: [signInRequestTopic],
  tables: {
    'people.session': {
      plain: 'token_hash method',
      personal: 'mandate_id device',
      people: { person_id: { kind: 'sign_in', erase: 'delete', exported: 'rows' } },
    },
    'people.sign_in_link': {
      plain: 'token_hash return_path',
      people: { person_id: { kind: 'sign_in', erase: 'delete', exported: 'rows', omit: 'return_path' } },
    },
    'people.sign_in_link_use': {
      people: {
        token_hash: {
          kind: 'sign_in',
          erase: 'delete',
          exported: 'rows',
          through: ['people.sign_in_link', 'token_hash', 'person_id'],
        },
      },
    },
  },
  links: [signInLinkKind],
};
