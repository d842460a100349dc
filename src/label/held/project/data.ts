import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const projectData: DataDeclaration = {
  purpose: 'labels',
  download: 'candidatures/',
  tables: {
    'label.plan_news': {
      plain: 'kind subject_id award_id status state expected_end results token_hash',
      text: 'text',
      people: { recipient_email: { kind: 'outside', erase: { clear: 'recipient_email' }, exported: 'rows' } },
      addressFrom: 'appointed',
      address: { email: 'recipient_email' },
    },
  },
};
