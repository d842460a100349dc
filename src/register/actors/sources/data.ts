import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const sourcesData: DataDeclaration = {
  download: 'sources.csv',
  tables: {
    'register.source': { plain: 'slug published origin is_survey', text: 'title publisher url licence' },
  },
};
