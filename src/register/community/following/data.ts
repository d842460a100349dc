import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { deleteExpiredSearches } from './actions.ts';
import { followedSearchLinkKind } from './link-kind.rules.ts';

export const followingData: DataDeclaration = {
  purpose: 'alerts',
  download: { none: 'Visitors’ subscriptions, which the team does not read' },
  tables: {
    'register.followed_search': {
      plain: 'lang token_hash message_ids',
      personal: 'search',
      people: { email: { kind: 'contact', erase: 'delete', exported: 'rows', omit: 'message_ids' } },
      addressFrom: 'owner',
      address: { email: 'email' },
    },
  },
  retention: [{ name: 'followed-searches', run: (ctx) => deleteExpiredSearches(ctx) }],
  links: [followedSearchLinkKind],
};
