import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { callEdition } from '../calls/print.page.tsx';

export const callEditorData: DataDeclaration = {
  purpose: 'labels',
  download: { none: 'The programme office’s or a jury’s records' },
  documents: [callEdition],
  tables: {
    'label.edition': { plain: 'slug kind opens closes', text: 'name_fr name_en content' },
    'label.edition_draft': { plain: 'slug ended_why', authors: { label: 'started_by' } },
    'label.edition_draft_text': { text: 'file', authors: { label: 'edited_by' } },
  },
};
