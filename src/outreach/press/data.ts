import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const pressData: DataDeclaration = {
  download: 'presse.csv',
  tables: {
    'outreach.press_contact': {
      personal: 'name phone',
      people: { email: { kind: 'contact', erase: 'delete', exported: 'rows' } },
      address: { email: 'email', name: 'name' },
    },
    'outreach.press_introduction': { text: 'text_fr text_en' },
  },
};
