import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { hidingObligations } from './obligations.actions.ts';

export const ownPageData: DataDeclaration = {
  download: { none: 'Settings of pages' },
  obligations: hidingObligations,
  tables: {
    'register.company_settings': { text: 'content' },
  },
};
