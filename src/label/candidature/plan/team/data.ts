import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { eraseHolders, removeFormerPortraits } from './actions.ts';

export const planTeamData: DataDeclaration = {
  purpose: 'labels',
  download: 'candidatures/',
  erase: eraseHolders,
  afterErasure: removeFormerPortraits,
  tables: {
    'label.local_team': {
      plain: 'leader_since building_slug former_portraits',
      text: 'leader_title source posts place',
      erasedText: 'leader_name holders',
      merge: { building_slug: 'survivor' },
      files: {
        key: 'candidature_id',
        hashes: [`jsonb_path_query(jsonb_build_array(holders, place), 'strict $.**.sha256') #>> '{}'`],
        name: {
          fr: ['portrait ou image du lieu', 'portraits ou images du lieu'],
          en: ['portrait or picture of the building', 'portraits or pictures of the building'],
        },
      },
    },
  },
};
