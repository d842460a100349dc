import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const legalData: DataDeclaration = {
  purpose: 'publishing',
  download: { none: 'A setting of the instance' },
  tables: { 'site.legal_setting': { plain: 'name', text: 'content' } },
};
