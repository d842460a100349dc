import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const callsData: DataDeclaration = {
  download: { none: 'The fund’s records' },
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
