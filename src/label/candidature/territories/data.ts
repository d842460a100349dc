import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const territoriesData: DataDeclaration = {
  download: { none: 'The programme office’s or a jury’s records' },
  tables: {
    'label.territory_link': { plain: 'kind since label_slug' },
    'label.territory_name': { plain: 'name_key shown_since label_slug', text: 'name' },
  },
};
