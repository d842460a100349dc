import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const membersData: DataDeclaration = {
  download: { none: 'A copy of what other sites publish' },
  tables: {
    'network.company': {
      plain: 'siren sectors jobs raised hash job_brackets',
      text: 'slug name commune champion searched summary details',
    },
    'network.year': { plain: 'cause directory_id owner_id', text: 'reason subject content' },
    'network.logo': { plain: 'hash png' },
    'network.member': {
      plain: 'kind state name_key label_slug public_key remote_id version failure offered_key',
      text: 'name url content',
    },
  },
};
