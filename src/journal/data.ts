import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const journalData: DataDeclaration = {
  purpose: 'journal',
  download: { none: 'The whole instance’s, read at /journal' },
  tables: {
    'journal.task_run': { plain: 'name claimed_by error' },
    'journal.entry': {
      plain: 'author_kind event previous hash batch',
      text: 'subject data',
      authors: { journal: 'author_id mandate_id' },
    },
    'journal.head': { plain: 'hash' },
    'journal.once': { plain: 'key form' },
    'journal.seal': { plain: 'batch name lines' },
  },
};
