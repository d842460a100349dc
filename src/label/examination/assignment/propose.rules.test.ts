import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pairKey } from '#jury/public.ts';
import {
  type JuryToAssign,
  proposalPrint,
  propose,
  readTerms,
  shortfallsOf,
  suggestedTerms,
  type Terms,
} from './propose.rules.ts';

const terms: Terms = { objective: 'fair', reviews: 1, min: 0, max: 2, seed: 1 };
const dossier = (id: string, needs: readonly string[] = []) => ({
  ...{ id, needs, title: { fr: `Dossier ${id}`, en: `File ${id}` } },
  territories: ['59350'],
});
const expert = (id: string, expertises: readonly string[] = [], territories = ['33063']) => ({
  ...{ id, name: `Expert ${id}`, expertises, territories },
});
const jury = (change: Partial<JuryToAssign>): JuryToAssign => ({
  ...{ dossiers: [dossier('a1'), dossier('a2')], experts: [expert('b1'), expert('b2')] },
  ...{ conflicts: new Set(), barred: new Set(), kept: [], byHand: [] },
  ...change,
});
const chosen = (one: JuryToAssign, by = terms) => {
  const found = propose(one, by);
  assert.ok(found.feasible, JSON.stringify(found));
  return found;
};

test('who brings what is asked for comes first, then who is far; an unknown place is not taken for far', () => {
  const two = jury({
    dossiers: [dossier('a1', ['finance'])],
    experts: [expert('b1', ['finance'], []), expert('b2', ['finance'], ['80021']), expert('b3', ['finance'])],
  });
  const [pair] = chosen(two).pairs;
  assert.equal(pair?.expert, 'b3');
  assert.equal(
    pair?.why.fr,
    'Compétences : Finance. Autre région. Coût 0 : le plus bas parmi les experts disponibles.',
  );
  assert.equal(
    pair?.why.en,
    'Skills: Finance. Another region. Cost 0: the lowest among the available experts.',
  );
});

test('groups that no expert links are listed (JRY-12)', () => {
  const conflicts = new Set(['a1 × b2', 'a2 × b1']);
  assert.deepEqual(
    chosen(jury({ conflicts })).groups.map((one) => one.dossiers),
    [['a1'], ['a2']],
  );
  assert.equal(chosen(jury({}), { ...terms, reviews: 2 }).groups.length, 1);
});

test('what is entrusted stays, unless a conflict came; a pair by hand is said to be so', () => {
  const pair = { dossier: 'a1', expert: 'b2' };
  const standing = (one: JuryToAssign) =>
    chosen(one).pairs.find((found) => pairKey(found) === pairKey(pair))?.standing;
  assert.equal(standing(jury({ kept: [pair] })), 'kept');
  assert.equal(standing(jury({ byHand: [pair] })), 'by_hand');
  const conflicts = new Set([pairKey(pair)]);
  assert.equal(standing(jury({ kept: [pair], byHand: [pair], conflicts })), undefined);
});

test('what is impossible is said with the names of people and dossiers, in both languages (JRY-11)', () => {
  const dossiers = [dossier('a1', ['finance'])];
  assert.ok(propose(jury({ dossiers }), terms).feasible, 'skills that nobody gave are unknown, not missing');
  const found = propose(jury({ dossiers, experts: [expert('b1', ['research']), expert('b2')] }), terms);
  assert.ok(!found.feasible);
  assert.match(found.why.fr, /^Aucune répartition ne donne .* Il manque : Dossier a1 \(Finance\)\./);
  assert.match(found.why.en, /Missing: File a1 \(Finance\)\./);
  const few = propose(jury({}), { ...terms, reviews: 3 });
  assert.ok(!few.feasible);
  assert.match(few.why.fr, / : Dossier a[12]\. .* que 2 : Expert b1, Expert b2\./);
});

test('with too few experts the page suggests what can be done; a number of reviews that was asked for is kept', () => {
  const suggested = (one: JuryToAssign): unknown[] => {
    const by = suggestedTerms(() => '', one);
    return [
      chosen(one, by).pairs.length,
      ...shortfallsOf(one, by).map((short) => [short.reviews, ...short.skills]),
    ];
  };
  const alone = jury({
    dossiers: [dossier('a1', ['finance', 'research'])],
    experts: [expert('b1', ['finance'])],
  });
  assert.deepEqual(suggested(alone), [1, [1, 'research']]);
  assert.deepEqual(suggested(jury({ conflicts: new Set(['a1 × b2']) })), [3, [1]]);
  assert.deepEqual(suggested(jury({ conflicts: new Set(['a1 × b1', 'a1 × b2']) })), [2, [0]]);
  assert.deepEqual(suggested(jury({})), [4]);
  const joined = { ...alone, experts: [...alone.experts, expert('b2', ['research'])] };
  assert.deepEqual(suggested({ ...joined, kept: [{ dossier: 'a1', expert: 'b1' }] }), [2]);
  assert.ok(
    !propose(
      alone,
      suggestedTerms((name) => (name === 'avis' ? '1' : ''), alone),
    ).feasible,
  );
});

test('terms come from an address, whatever it holds; the same ones print the same (JRY-10)', () => {
  const one = jury({});
  const read = (query: string) => readTerms((name) => new URLSearchParams(query).get(name) ?? '', one);
  assert.deepEqual(read(''), { objective: 'fair', reviews: 2, min: 2, max: 2, seed: 1 });
  assert.deepEqual(read('avis=-1&min=5&max=2&graine=x&objectif=cout'), {
    ...{ objective: 'cost', reviews: 2, min: 5, max: 5, seed: 1 },
  });
  const print = (by: Terms) => proposalPrint(by, propose(one, by));
  assert.equal(print(terms), print({ ...terms }));
  assert.notEqual(print(terms), print({ ...terms, seed: 2 }));
});

test('by default the load is as even as conflicts and earlier assignments allow; typed bounds are kept', () => {
  const ids = ['a1', 'a2', 'a3', 'a4'];
  const loads = (change: Partial<JuryToAssign>, query = ''): number[] => {
    const one = jury({
      dossiers: ids.map((id) => dossier(id)),
      experts: ['b1', 'b2', 'b3'].map((id) => expert(id)),
      ...change,
    });
    const { pairs } = chosen(
      one,
      readTerms((name) => new URLSearchParams(query).get(name) ?? '', one),
    );
    return one.experts.map(({ id }) => pairs.filter((pair) => pair.expert === id).length).sort();
  };
  const apart = (count: number) =>
    new Set(ids.slice(0, count).map((id) => pairKey({ dossier: id, expert: 'b3' })));
  assert.deepEqual(loads({}), [2, 3, 3]);
  assert.deepEqual(loads({}, 'avis=1'), [1, 1, 2]);
  assert.deepEqual(loads({ conflicts: apart(3) }), [1, 3, 4]);
  assert.deepEqual(loads({ conflicts: apart(4) }), [0, 4, 4]);
  const kept = ids.flatMap((id) => ['b1', 'b2'].map((name) => ({ dossier: id, expert: name })));
  assert.deepEqual(loads({ kept }), [0, 4, 4]);
  assert.deepEqual(loads({}, 'min=0&max=4'), [0, 4, 4]);
});
