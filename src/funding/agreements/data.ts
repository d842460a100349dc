import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { awardDocument } from './queries.ts';

export const agreementsData: DataDeclaration = {
  download: 'financements/',
  documents: [awardDocument],
  tables: {
    'funding.agreement': {},
    'funding.document': { plain: 'kind', text: 'content' },
    'funding.signed_copy': {},
    'funding.signed_copy_review': { plain: 'outcome', text: 'reasons' },
  },
};
