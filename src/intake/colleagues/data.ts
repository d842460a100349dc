import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const colleaguesData: DataDeclaration = {
  download: { none: 'Means of access' },
  tables: {
    'intake.company_application': {
      plain: 'application_id asked_of_colleague asked_of_organiser',
      merge: { actor_id: 'holder' },
    },
  },
};
