import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { unsubscribeLinkKind } from './kinds.rules.ts';

export const linksData: DataDeclaration = {
  download: { none: 'Accounts and their mail: each person exports their own' },
  tables: {
    'people.closed_link': { plain: 'token_hash' },
  },
  links: [unsubscribeLinkKind],
};
