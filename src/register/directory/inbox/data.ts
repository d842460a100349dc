import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { expireDecisions } from './actions.ts';
import { eraseDecisions } from './erasure.writes.ts';

export const inboxData: DataDeclaration = {
  purpose: 'contacts',
  download: { none: 'History: the download has the current values' },
  tables: {
    'register.inbox_decision': {
      plain: 'batch origin verdict keys amendment_id undo_batch',
      text: 'subject receipt kept',
      erasedText: 'reason names',
      authors: { publishing: 'mandate_id undone_by' },
    },
  },
  erase: eraseDecisions,
  retention: [{ name: 'inbox-decisions', run: (ctx) => expireDecisions(ctx) }],
};
