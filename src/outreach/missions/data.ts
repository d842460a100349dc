import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const missionsData: DataDeclaration = {
  download: 'missions.csv',
  tables: {
    'outreach.company_turn': { plain: 'mission siren', text: 'name' },
    'outreach.delegate_turn': { plain: 'mission actor', merge: { actor: 'survivor' } },
    'outreach.mission': { plain: 'slug standing' },
    'outreach.mission_plan': { plain: 'mission country', text: 'name city' },
    'outreach.mission_result': { plain: 'mission measure', text: 'source' },
  },
};
