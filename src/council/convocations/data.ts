import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { convocationLinkKind } from '../core/link-kind.rules.ts';
import { sentConvocation } from './letter.page.ts';
import { convocationTopic } from './mail-topic.queries.ts';

export const convocationsData: DataDeclaration = {
  purpose: 'council',
  download: { none: 'A council’s records, which have their own exports' },
  mail: [convocationTopic],
  documents: [sentConvocation],
  tables: {
    'council.attendance_reply': {
      plain: 'answer through',
      people: {
        sending_id: {
          kind: 'council',
          erase: 'keep',
          exported: 'own_rows',
          through: ['council.convocation_sending', 'id', 'person_id'],
        },
        holder_seat_id: { kind: 'council', erase: 'keep', exported: 'count' },
      },
    },
    'council.cancellation_handover': {},
    'council.cancellation_notice': { plain: 'channel', requiredMail: 'message_id' },
    'council.convened_item': { text: 'note' },
    'council.convened_piece': { plain: 'sha256', text: 'filename' },
    'council.convocation': {
      plain: 'profile notice venue article agenda_sha256',
      text: 'urgency_reason place agenda',
    },
    'council.convocation_copy': {},
    'council.convocation_handover': {},
    'council.convocation_reading': {
      plain: 'through',
      people: {
        sending_id: {
          kind: 'council',
          erase: 'keep',
          exported: 'own_rows',
          through: ['council.convocation_sending', 'id', 'person_id'],
        },
      },
    },
    'council.convocation_sending': {
      plain: 'channel link_hash',
      people: {
        person_id: { kind: 'council', erase: 'keep', exported: 'rows' },
        seat_id: { kind: 'council', erase: 'keep', exported: 'count' },
      },
      requiredMail: 'message_id',
    },
    'council.sitting_cancellation': { text: 'reason' },
    'council.substitute_notice': {
      plain: 'channel',
      people: { substitute_id: { kind: 'council', erase: 'keep', exported: 'rows' } },
      requiredMail: 'message_id',
    },
    'council.substitute_sending': {
      plain: 'channel',
      people: { substitute_id: { kind: 'council', erase: 'keep', exported: 'rows' } },
      requiredMail: 'message_id',
    },
    'council.urgency_ruling': { plain: 'outcome', text: 'account' },
  },
  links: [convocationLinkKind],
};
