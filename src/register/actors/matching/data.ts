import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const matchingData: DataDeclaration = {
  purpose: 'publishing',
  download: { none: 'Working state, of no use outside Totem' },
  tables: {
    'register.match_deferral': { authors: { publishing: 'mandate_id' } },
    'register.match_lease': { authors: { publishing: 'mandate_id' }, merge: { actor_id: 'stays' } },
    'register.match_question': {
      plain: 'outcome method facts reference',
      text: 'candidates edition_title',
      authors: { publishing: 'mandate_id' },
      merge: { actor_id: 'stays' },
    },
    'register.standing_unit_decision': { plain: 'siren', merge: { actor_id: 'survivor' } },
    'register.unit_decision': {
      plain: 'answer siren method from_date until_date',
      text: 'reasons edition_title',
      authors: { publishing: 'mandate_id' },
      merge: { actor_id: 'survivor' },
    },
    'register.unit_decision_end': { authors: { publishing: 'mandate_id' } },
  },
};
