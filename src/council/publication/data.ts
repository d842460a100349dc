import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { examinedDeliberations } from './examined.page.tsx';

export const publicationData: DataDeclaration = {
  download: { none: 'A council’s records, which have their own exports' },
  documents: [examinedDeliberations],
  tables: {
    'council.act_publication': { text: 'author capacity' },
    'council.act_transmission': { text: 'receipt' },
    'council.actes_message': { text: 'object annexes' },
    'council.actes_setting': { plain: 'department' },
    'council.communes_sending': { plain: 'what' },
    'council.extract_content': { text: 'content' },
  },
};
