import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { latestOwnCohort } from './latest.queries.ts';

export const cohortsData: DataDeclaration = {
  download: 'champions/',
  findChampions: async (ctx) => {
    const cohort = await latestOwnCohort(ctx);
    return cohort && { title: cohort.title, slugs: cohort.members.map((one) => one.slug) };
  },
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
