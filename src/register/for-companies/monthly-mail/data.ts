import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const monthlyMailData: DataDeclaration = {
  purpose: 'contacts',
  download: { none: 'Working state, of no use outside Totem' },
  tables: {
    'register.monthly_mail': {
      plain: 'told',
      people: { person_id: { kind: 'account', erase: 'delete', exported: 'rows', omit: 'told' } },
    },
  },
};
