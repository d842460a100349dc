import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { deadlineTopic } from './mail-topic.queries.ts';

export const candidaturesData: DataDeclaration = {
  purpose: 'labels',
  download: 'candidatures/',
  mail: [deadlineTopic],
  tables: {
    'label.candidature': {
      page: "'/candidatures/' || slug",
      plain: 'slug standing state known_from variant country',
      text: 'carrier title_fr title_en about_fr about_en sought city',
    },
    'label.candidature_transition': {
      plain: 'from_state event to_state actor known_date mark',
      text: 'date_fr date_en basis_fr basis_en sources details',
      authors: { label: 'person_id mandate_id' },
    },
    'label.deadline': {
      plain: 'kind ended_why',
      text: 'act',
      download: { none: 'The programme office’s or a jury’s records' },
    },
    'label.deadline_reminder': {
      plain: 'who',
      download: { none: 'The programme office’s or a jury’s records' },
    },
    'label.request': {
      page: "(select '/candidatures/' || slug from label.candidature where id = candidature_id)",
      plain: 'reason clock state resolution',
      text: 'item about',
      authors: { label: 'person_id mandate_id' },
      download: { none: 'The programme office’s or a jury’s records' },
    },
    'label.request_turn': {
      plain: 'kind',
      text: 'said',
      authors: { label: 'person_id mandate_id' },
      download: { none: 'The programme office’s or a jury’s records' },
    },
  },
};
