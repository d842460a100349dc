import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const cohortsData: DataDeclaration = {
  download: 'champions/',
  tables: {
    'champions.cohort': { plain: 'slug hash', text: 'title' },
    'champions.cohort_company': { plain: 'track', merge: { actor_id: 'holder' } },
    'champions.cohort_hand_decision': { plain: 'verdict', text: 'reason', merge: { actor_id: 'holder' } },
    'champions.cohort_message': { text: 'message' },
    'champions.cohort_roster': { plain: 'call_path', text: 'members' },
    'champions.cohort_withdrawal': { text: 'reason' },
    'champions.snapshot': { plain: 'salt', text: 'content' },
  },
};
