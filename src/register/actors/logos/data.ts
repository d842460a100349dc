import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const logosData: DataDeclaration = {
  download: 'logos/',
  tables: {
    'register.logo': {
      plain: 'sha256 icon',
      merge: { actor_id: 'survivor' },
      files: {
        hashes: ['sha256'],
        key: 'rank',
        name: {
          fr: ['logo de l’annuaire', 'logos de l’annuaire'],
          en: ['directory logo', 'directory logos'],
        },
      },
    },
    'register.logo_answer': {
      plain: 'answer',
      download: { none: 'History: the download has the current values' },
    },
    'register.logo_batch': {
      plain: 'state changes',
      text: 'files',
      files: {
        hashes: [`jsonb_path_query(files, '$[*].logo.sha256') #>> '{}'`],
        where: `state = 'draft'`,
        name: { fr: ['logo d’un lot', 'logos d’un lot'], en: ['logo in a batch', 'logos in a batch'] },
      },
      download: { none: 'Working state, of no use outside Totem' },
    },
    'register.logo_proposal': {
      plain: 'sha256 icon',
      files: {
        hashes: ['sha256'],
        key: 'claim_id',
        name: { fr: ['logo proposé', 'logos proposés'], en: ['proposed logo', 'proposed logos'] },
      },
      download: { none: 'History: the download has the current values' },
    },
  },
};
