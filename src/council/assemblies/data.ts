import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const assembliesData: DataDeclaration = {
  download: { none: 'A council’s records, which have their own exports' },
  tables: {
    'council.assembly': { plain: 'slug siret profile open_to', text: 'name source siret_source' },
    'council.described_group': { plain: 'mapping_mark', text: 'name leaning' },
    'council.political_group': { plain: 'standing', text: 'name' },
    'council.statutes': { plain: 'quorum majority casting_vote', text: 'article' },
  },
};
