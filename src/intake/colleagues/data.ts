import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const colleaguesData: DataDeclaration = {
  download: { none: 'Means of access' },
  tables: { 'intake.company_application': { merge: { actor_id: 'holder' } } },
};
