import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { eraseExpiredMail } from './retention.actions.ts';

export const privacyData: DataDeclaration = {
  download: { none: 'A setting of the instance' },
  tables: {
    'people.retention': {},
  },
  retention: [{ name: 'messages', run: (ctx) => eraseExpiredMail(ctx) }],
};
