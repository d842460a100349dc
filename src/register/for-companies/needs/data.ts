import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { needLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import { needEndingTopic } from './mail-topic.queries.ts';

export const needsData: DataDeclaration = {
  purpose: 'contacts',
  download: { none: 'Means of access' },
  mail: [needEndingTopic],
  tables: {
    'register.need_link': {
      plain: 'token_hash kinds',
      people: { email: { kind: 'contact', erase: 'delete', exported: 'count' } },
      addressFrom: 'copy',
      address: { email: 'email', id: 'md5(token_hash)::uuid' },
    },
  },
  links: [needLinkKind],
};
