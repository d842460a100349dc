import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { expertAssignedTopic, expertInvitedTopic } from './mail-topic.queries.ts';

export const juryData: DataDeclaration = {
  purpose: 'jury',
  download: { none: 'The programme office’s or a jury’s records' },
  mail: [expertAssignedTopic, expertInvitedTopic],
  tables: {
    'label.candidature_identity': { plain: 'sirens territories', authors: { label: 'person_id mandate_id' } },
    'label.confidentiality_promise': {
      people: { expert_id: { kind: 'jury', erase: 'keep', exported: 'own_rows' } },
    },
    'label.expert_profile': {
      plain: 'siren',
      personal: 'organisation territories expertises ties',
      people: { expert_id: { kind: 'jury', erase: 'keep', exported: 'own_rows' } },
      authors: { jury: 'person_id' },
    },
    'label.jury_answer': {
      plain: 'answer',
      people: {
        invitation_id: {
          kind: 'jury',
          erase: 'keep',
          exported: 'own_rows',
          through: ['label.jury_invitation', 'id', 'expert_id'],
        },
      },
    },
    'label.jury_invitation': {
      text: 'ended_why',
      people: { expert_id: { kind: 'jury', erase: 'keep', exported: 'own_rows', omit: 'ended_why' } },
      authors: { jury: 'person_id mandate_id' },
    },
    'label.session': {
      plain: 'slug standing',
      text: 'title_fr title_en',
      authors: { jury: 'person_id mandate_id' },
    },
    'label.session_candidature': { plain: 'ended_why', authors: { jury: 'person_id mandate_id' } },
    'label.session_need': { plain: 'expertises' },
  },
};
