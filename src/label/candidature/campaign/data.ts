import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const campaignData: DataDeclaration = {
  download: 'candidatures/',
  tables: {
    'label.announcement': {
      text: 'draft published',
      files: {
        key: 'candidature_id',
        hashes: [`jsonb_path_query(jsonb_build_array(draft, published), 'strict $.**.sha256') #>> '{}'`],
        name: {
          fr: ['image de candidature', 'images de candidature'],
          en: ['announcement picture', 'announcement pictures'],
        },
      },
    },
  },
};
