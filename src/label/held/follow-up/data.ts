import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { eraseLeaderName } from './mission/actions.ts';

export const followUpData: DataDeclaration = {
  purpose: 'labels',
  download: 'candidatures/',
  erase: eraseLeaderName,
  tables: {
    'label.local_team': {
      plain: 'leader_since building_slug',
      text: 'leader_title source',
      erasedText: 'leader_name',
      merge: { building_slug: 'survivor' },
    },
    'label.delivery': {
      plain: 'outcome happened',
      text: 'said url',
      authors: { label: 'person_id mandate_id' },
    },
    'label.meeting': {
      text: 'present said',
      authors: { label: 'person_id mandate_id' },
    },
  },
};
