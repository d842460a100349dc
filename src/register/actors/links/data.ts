import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const linksData: DataDeclaration = {
  purpose: 'publishing',
  download: 'relations.csv',
  tables: {
    'register.actor_site': {
      plain: 'siret commune_code role from_date until_date mark',
      text: 'label commune',
      authors: { publishing: 'mandate_id' },
      merge: { actor_id: 'survivor' },
      download: 'implantations.csv',
    },
    'register.actor_site_withdrawal': {
      authors: { publishing: 'mandate_id' },
      download: 'implantations.csv',
    },
    'register.moved_link': { merge: { from_id: 'stays', to_id: 'stays' } },
    'register.relation': {
      plain: 'type from_date until_date mark',
      authors: { publishing: 'mandate_id' },
      merge: { from_id: 'survivor', to_id: 'survivor' },
    },
    'register.relation_withdrawal': { authors: { publishing: 'mandate_id' } },
  },
};
