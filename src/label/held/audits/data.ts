import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const auditsData: DataDeclaration = {
  purpose: 'labels',
  download: { none: 'The programme office’s or a jury’s records' },
  tables: {
    'label.audit': { plain: 'ended_why', text: 'before after', authors: { label: 'person_id mandate_id' } },
    'label.audit_finding': { text: 'said url', authors: { label: 'person_id mandate_id' } },
    'label.notice': { plain: 'kind reply_by', text: 'said', authors: { label: 'person_id mandate_id' } },
    'label.notice_reply': { text: 'said', authors: { label: 'person_id mandate_id' } },
    'label.renewal': { authors: { label: 'person_id mandate_id' } },
  },
};
