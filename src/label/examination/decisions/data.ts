import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { actSeries } from './act-number.queries.ts';
import { hasSignedDecision } from './erasure.queries.ts';

export const decisionsData: DataDeclaration = {
  purpose: 'labels',
  download: 'candidatures/',
  numbers: [actSeries],
  tables: {
    'label.appeal': {
      plain: 'standing',
      text: 'text',
      authors: { label: 'person_id mandate_id' },
      download: { none: 'The programme office’s or a jury’s records' },
    },
    'label.appeal_answer': {
      plain: 'answer',
      text: 'reasons',
      authors: { label: 'person_id mandate_id' },
      download: { none: 'The programme office’s or a jury’s records' },
    },
    'label.approval_chain': {
      plain: 'call',
      text: 'steps',
      authors: { label: 'person_id mandate_id' },
      download: { none: 'The programme office’s or a jury’s records' },
    },
    'label.decision': {
      page: "(select '/candidatures/' || slug from label.candidature where id = candidature_id)",
      plain: 'state',
      text: 'steps',
    },
    'label.decision_act': {
      plain: 'until',
      text: 'capacity_fr capacity_en',
      authors: { label: 'person_id mandate_id' },
    },
    'label.decision_signature': {
      plain: 'answer',
      text: 'comment',
      authors: { label: 'person_id mandate_id' },
      download: { none: 'The programme office’s or a jury’s records' },
    },
    'label.decision_text': {
      plain: 'outcome',
      text: 'considerations reasons recommendations letter label',
      authors: { label: 'person_id mandate_id' },
    },
    'label.reply': {
      text: 'text',
      authors: { label: 'person_id mandate_id' },
      download: { none: 'The programme office’s or a jury’s records' },
    },
    'label.reply_notice': {
      authors: { label: 'person_id mandate_id' },
      download: { none: 'The programme office’s or a jury’s records' },
    },
  },
  keepsName: { decision: hasSignedDecision },
};
