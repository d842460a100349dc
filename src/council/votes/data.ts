import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const votesData: DataDeclaration = {
  purpose: 'council',
  download: { none: 'A council’s records, which have their own exports' },
  tables: {
    'council.ballot': {
      plain: 'choice origin',
      people: {
        seat_id: { kind: 'council', erase: 'keep', exported: 'own_rows' },
        cast_by_seat_id: { kind: 'council', erase: 'keep', exported: 'own_rows' },
      },
    },
    'council.ballot_request': {
      plain: 'wanted',
      people: { seat_id: { kind: 'council', erase: 'keep', exported: 'own_rows' } },
    },
    'council.candidate_count': {},
    'council.ordinary_count': { plain: 'chair_choice', text: 'named' },
    'council.secret_ballot': { plain: 'choice' },
    'council.secret_voter': {
      people: {
        seat_id: { kind: 'council', erase: 'keep', exported: 'own_rows' },
        cast_by_seat_id: { kind: 'council', erase: 'keep', exported: 'own_rows' },
      },
    },
    'council.vote': { plain: 'mode state key_name encrypted_ballots' },
    'council.vote_candidate': {},
    'council.vote_count': {
      plain: 'counted chair_choice',
      text: 'left_seats silent_seats represented_seats recused_seats',
    },
  },
};
