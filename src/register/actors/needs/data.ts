import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const needData: DataDeclaration = {
  purpose: 'publishing',
  tables: {
    'register.need': {
      plain: 'kind countries',
      text: 'note',
      authors: { publishing: 'mandate_id' },
      merge: { actor_id: 'survivor' },
      download: {
        file: 'besoins.csv',
        about: { fr: 'ce que cherchent les entreprises', en: 'what companies are looking for' },
        columns: 'actor_id kind public ends_on note countries',
        territory: '(select territory_id from register.actor where id = actor_id)',
      },
    },
  },
};
