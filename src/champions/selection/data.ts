import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const selectionData: DataDeclaration = {
  download: 'champions/',
  tables: {
    'champions.assessment': { plain: 'criterion', text: 'basis', merge: { actor_id: 'holder' } },
    'champions.hand_decision': { plain: 'verdict', text: 'reason', merge: { actor_id: 'holder' } },
    'champions.siren_choice': { plain: 'siren among counted' },
  },
};
