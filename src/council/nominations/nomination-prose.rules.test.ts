import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  electedProse,
  type NominationResult,
  nominationProse,
  uncontestedProse,
} from './proclamation.rules.ts';

const post = 'Délégué au syndicat (fictif)';
const people = (...votes: readonly number[]) =>
  votes.map((count, index) => ({ name: `Siège ${12 + index} (fictif)`, votes: count }));
const result = (given: Partial<NominationResult>): NominationResult => ({
  post,
  round: 1,
  reason: 'another_round',
  elected: null,
  majority: 50,
  candidates: people(40, 39, 20),
  blank: 0,
  abstain: 0,
  notTakingPart: 0,
  ...given,
});
const french = (given: Partial<NominationResult>) => nominationProse(result(given)).fr;

test('elected at the second round: counts in words, the others after, papers last', () => {
  const given = {
    round: 2,
    reason: 'absolute_majority',
    elected: 'Siège 13 (fictif)',
    candidates: people(21, 41, 0),
    blank: 2,
    abstain: 1,
    notTakingPart: 1,
  } as const;
  assert.equal(
    french(given),
    'Délégué au syndicat (fictif) : élection de Siège 13 (fictif) au deuxième tour, à la majorité absolue, par quarante et une voix ; ' +
      'Siège 12 (fictif), vingt et une voix ; Siège 14 (fictif), aucune voix ; deux votes blancs ; une abstention ; ' +
      'un membre ne prenant pas part au vote',
  );
  assert.equal(
    nominationProse(result(given)).en,
    'Délégué au syndicat (fictif): Siège 13 (fictif) is elected at round 2, by absolute majority, with 41 votes; ' +
      'Siège 12 (fictif), 21 votes; Siège 14 (fictif), no votes; 2 blank votes; 1 abstention; 1 member not taking part',
  );
});

test('nobody elected: why, by round', () => {
  assert.match(
    french({}),
    / : personne n'est élu au premier tour, la majorité absolue étant de cinquante voix ; Siège 12/,
  );
  assert.match(
    french({ round: 2, majority: null, candidates: people(0, 0), blank: 1 }),
    /au deuxième tour, aucun suffrage n'ayant été exprimé ; .* ; un vote blanc$/,
  );
  assert.match(french({ round: 3, candidates: people(7, 7) }), /en tête ayant autant de voix et le même âge/);
  assert.match(nominationProse(result({})).en, /nobody is elected at round 1, .* majority being 50 votes/);
});

test('third round: relative majority, or the eldest of those tied', () => {
  const elected = 'Siège 13 (fictif)';
  assert.match(
    french({ round: 3, reason: 'eldest', elected, candidates: people(39, 39, 15) }),
    /élection de Siège 13 \(fictif\) au troisième tour, à égalité de voix, au bénéfice de l'âge, par trente-neuf voix ; Siège 12/,
  );
  assert.match(
    french({ round: 3, reason: 'relative_majority', elected, candidates: people(1, 39) }),
    /à la majorité relative, par trente-neuf voix ; Siège 12 \(fictif\), une voix$/,
  );
});

test('a result agrees with « M. » or « Mme », and needs no gender for any other name', () => {
  const won = (name: string) =>
    result({ post: null, elected: name, reason: 'absolute_majority', candidates: [{ name, votes: 2 }] });
  const end = 'au premier tour, à la majorité absolue, par deux voix';
  assert.equal(nominationProse(won('Mme Estève')).fr, `Mme Estève est élue ${end}`);
  assert.equal(nominationProse(won('M. Fabre')).fr, `M. Fabre est élu ${end}`);
  assert.equal(nominationProse(won('Inès Estève')).fr, `élection d’Inès Estève ${end}`);
  assert.equal(nominationProse(won('Inès Estève'), 'masculine').fr, `Inès Estève est élu ${end}`);
  const [posts, names] = [{ post: 'Délégué', posts: 2 }, ['Inès', 'Claire']];
  assert.match(electedProse(posts, names).fr, /^Délégué \(2 postes\)\s: élection d’Inès et Claire, dans/);
  assert.match(
    uncontestedProse(posts, names).fr,
    /: nomination d’Inès et Claire sans scrutin.* la présidence/,
  );
  assert.match(uncontestedProse(posts, names, 'masculine').fr, /^Délégué\s: Inès et Claire sont nommés sans/);
  assert.match(
    uncontestedProse({ post, posts: 1 }, ['Inès']).en,
    /appointed without a ballot, with immediate/,
  );
});
