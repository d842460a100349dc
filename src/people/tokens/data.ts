import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { eraseKeptAnswers } from './erasure.writes.ts';
import { deleteExpiredAnswers } from './requests.actions.ts';
import { deleteUnusedVersions } from './versions.actions.ts';

export const tokensData: DataDeclaration = {
  purpose: 'accounts',
  download: { none: 'Accounts and their mail: each person exports their own' },
  tables: {
    'people.api_request': {
      plain: 'key_hash request_hash location',
      erasedText: 'body',
      people: { person_id: { kind: 'sign_in', erase: 'delete', exported: 'count' } },
    },
    'people.api_version': { plain: 'list record_id version' },
    'people.api_token': {
      plain: 'token_hash scope',
      personal: 'name',
      people: { person_id: { kind: 'sign_in', erase: 'delete', exported: 'rows' } },
    },
  },
  erase: eraseKeptAnswers,
  retention: [
    {
      name: 'api-answers',
      run: async (ctx) => {
        await deleteExpiredAnswers(ctx);
        await deleteUnusedVersions(ctx);
      },
    },
  ],
};
