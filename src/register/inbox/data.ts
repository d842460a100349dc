import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const inboxData: DataDeclaration = {
  download: { none: 'History: the download has the current values' },
  tables: {
    'register.inbox_decision': {
      plain: 'batch origin verdict keys amendment_id undo_batch',
      text: 'subject receipt kept',
      erasedText: 'reason names',
      authors: { publishing: 'mandate_id undone_by' },
    },
  },
};
