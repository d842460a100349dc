import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { eraseKeptAnswers } from './erasure.writes.ts';
import { deleteExpiredAnswers } from './requests.actions.ts';

export const tokensData: DataDeclaration = {
  download: { none: 'Accounts and their mail: each person exports their own' },
  tables: {
    'people.api_request': {
      plain: 'key_hash request_hash location',
      erasedText: 'body',
      people: { person_id: { kind: 'sign_in', erase: 'delete', exported: 'count' } },
    },
    'people.api_token': {
      plain: 'token_hash scope',
      personal: 'name',
      people: { person_id: { kind: 'sign_in', erase: 'delete', exported: 'rows' } },
    },
  },
  erase: eraseKeptAnswers,
  retention: [{ name: 'api-answers', run: (ctx) => deleteExpiredAnswers(ctx) }],
};
