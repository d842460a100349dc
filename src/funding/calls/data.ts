import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { callRules } from './rules-document.component.ts';

export const callsData: DataDeclaration = {
  download: { none: 'The fund’s records' },
  documents: [callRules],
  tables: {
    'funding.call': {
      page: "'/financements/appels/' || slug",
      plain: 'slug purpose',
      text: 'title rules starting_grid',
    },
    'funding.call_version': { plain: 'purpose', text: 'title rules reason' },
    'funding.questionnaire_copy': { plain: 'call_id call', text: 'content' },
    'funding.report_form': { text: 'questionnaire measures' },
  },
};
