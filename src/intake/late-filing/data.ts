import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const lateFilingData: DataDeclaration = {
  download: { none: 'Working state, of no use outside Totem' },
  tables: {
    'intake.late_filing': { plain: 'call', text: 'reason' },
  },
};
