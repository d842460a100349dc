import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const companyFactsData: DataDeclaration = {
  purpose: 'publishing',
  download: 'faits.csv',
  tables: {
    'register.company_fact': {
      page: "(select '/acteurs/' || slug from register.actor where id = register.survivor(actor_id)) || '/faits/gestion'",
      plain: 'type date until kind currency country mark',
      text: 'city note',
      authors: { publishing: 'mandate_id' },
      merge: { actor_id: 'survivor' },
    },
    'register.company_fact_answer': {
      plain: 'answer',
      text: 'reason',
      authors: { publishing: 'mandate_id' },
      download: { none: 'History: the download has the current values' },
    },
    'register.company_fact_party': { text: 'name', merge: { actor_id: 'survivor' } },
    'register.company_fact_request': {
      text: 'proposed reason',
      merge: { actor_id: 'survivor' },
      download: { none: 'History: the download has the current values' },
    },
    'register.company_fact_withdrawal': { authors: { publishing: 'mandate_id' } },
  },
};
