import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const companiesData: DataDeclaration = {
  purpose: 'contacts',
  download: { none: 'Means of access' },
  tables: {
    'register.access_request': {
      plain: 'origin state',
      personal: 'name',
      people: { email: { kind: 'contact', erase: 'delete', exported: 'rows' } },
      merge: { actor_id: 'holder' },
      addressFrom: 'owner',
      address: { email: 'email', name: 'name' },
    },
    'register.applicant_link': { plain: 'state', merge: { actor_id: 'holder' } },
  },
};
