import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const figureData: DataDeclaration = {
  purpose: 'publishing',
  download: 'chiffres.csv',
  tables: {
    'register.actor_figure': {
      plain: 'measure kind period unknown_reason mark',
      text: 'words note',
      authors: { publishing: 'mandate_id' },
      merge: { actor_id: 'survivor' },
    },
    'register.earlier_year_total': {},
    'register.figure_visibility': { authors: { publishing: 'mandate_id' }, merge: { actor_id: 'stays' } },
    'register.figure_withdrawal': { authors: { publishing: 'mandate_id' } },
  },
};
