import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { leadLinkKind } from './leads/link-kind.rules.ts';
import { leadWords } from './leads/messages.ts';

export const projectData: DataDeclaration = {
  purpose: 'labels',
  download: 'candidatures/',
  links: [leadLinkKind],
  tables: {
    'label.plan_news': {
      plain: 'kind subject_id award_id status state expected_end results token_hash',
      text: 'text',
      people: { recipient_email: { kind: 'outside', erase: { clear: 'recipient_email' }, exported: 'rows' } },
      addressFrom: 'appointed',
      address: { email: 'recipient_email' },
      expires: {
        from: 'expires_at',
        days: 365,
        erase: { clear: 'recipient_email' },
        about: leadWords.addresses,
      },
    },
  },
};
