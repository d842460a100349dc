import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const followUpsData: DataDeclaration = {
  purpose: 'contacts',
  download: { none: 'Working state, of no use outside Totem' },
  tables: {
    'register.follow_up_mail': {
      people: { person_id: { kind: 'account', erase: 'delete', exported: 'rows' } },
    },
  },
};
