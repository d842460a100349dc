import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const siteVisitsData: DataDeclaration = {
  purpose: 'labels',
  download: { none: 'The programme office’s or a jury’s records' },
  tables: {
    'label.site_visit': {
      page: "(select '/candidatures/' || slug from label.candidature where id = candidature_id)",
      plain: 'state',
      authors: { label: 'person_id mandate_id' },
    },
    'label.site_visit_names': { text: 'names' },
    'label.site_visit_notes': { text: 'content', authors: { label: 'person_id mandate_id' } },
    'label.site_visit_photo': { text: 'caption_fr caption_en', onlyDescribesFiles: true },
    'label.site_visit_plan': { text: 'content', authors: { label: 'person_id mandate_id' } },
    'label.site_visit_reply': { text: 'content', authors: { label: 'person_id mandate_id' } },
    'label.site_visit_report': {
      plain: 'stage sha256',
      text: 'content',
      authors: { label: 'person_id mandate_id' },
    },
  },
};
