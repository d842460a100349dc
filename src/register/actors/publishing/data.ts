import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const publishingData: DataDeclaration = {
  download: { none: 'Settings of pages' },
  tables: {
    'register.figure_choice': { plain: 'side subject value_id import_id', merge: { actor_id: 'survivor' } },
    'register.hidden_item': {
      plain: 'kind side subject exposed_by',
      text: 'texts',
      merge: { actor_id: 'survivor' },
    },
  },
};
