import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formOf } from '#kit/http/form.ts';
import type { JsonObject } from '../../model/draft-field.rules.ts';
import { callFields, criterionFields, frameFields } from '../calls/call-fields.rules.ts';
import { callFile, readCallFile } from '../calls/call-file.rules.ts';
import { callDifferences } from '../calls/difference.rules.ts';
import { blankFile, readDraftFile } from './draft-file.rules.ts';
import { readDraftFields } from './draft-form.rules.ts';
import {
  actOnPart,
  criteriaKeys,
  faultPlace,
  partOf,
  withNewCriterion,
  withoutCriterion,
  withPart,
} from './draft-parts.rules.ts';

const blank = blankFile({ slug: 'capitales', name: { fr: 'Capitales', en: 'Capitals' } });
const typed = (values: Record<string, string>) => formOf(new URLSearchParams(values));

const numbers: readonly [typed: string, read: unknown][] = [
  ['', null],
  ['60', 60],
  ['2,5', 2.5],
  ['60 %', 60],
  ['beaucoup', 'beaucoup'],
];
for (const [text, read] of numbers)
  test(`a weight typed « ${text} » is kept as ${JSON.stringify(read)}`, () =>
    assert.equal(readDraftFields(criterionFields, typed({ weight: text }))['weight'], read));

test('a scale left blank is none; one begun says what it lacks', () => {
  assert.equal(readDraftFields(frameFields, typed({ 'scale.min': '0' }))['scale'], null);
  const scale = readDraftFields(frameFields, typed({ 'scale.max': '5' }))['scale'];
  assert.deepEqual(scale, { min: null, max: 5, step: null });
});

test('rows are those that the form drew, and never more than a call can have', () => {
  const rows = readDraftFields(
    criterionFields,
    typed({ 'questions.count': '2', 'questions.1.ask.fr': 'Et après ?' }),
  );
  assert.equal((rows['questions'] as unknown[]).length, 2);
  const many = readDraftFields(criterionFields, typed({ 'questions.count': '1e9' }));
  assert.equal((many['questions'] as unknown[]).length, 200);
  assert.deepEqual(readDraftFields(criterionFields, typed({ 'questions.count': '-1' }))['questions'], []);
});

test('a new item gets a key of its own criterion, cites the regulation, and keeps its key when it moves', () => {
  const act = (part: JsonObject, verb: 'add' | 'up', path: string) =>
    actOnPart(blank, 'C1', part, { verb, path: path.split('.') });
  const two = act(act(partOf(blank, 'C1'), 'add', 'questions'), 'add', 'questions');
  const moved = act(two, 'up', 'questions.1');
  const keys = (moved['questions'] as JsonObject[]).map((one) => one['key']);
  assert.deepEqual(keys, ['c1-question-2', 'c1-question-1']);
  assert.deepEqual((moved['questions'] as JsonObject[])[0]?.['sources'], [{ ref: 'reglement', mark: 'S' }]);
  assert.deepEqual(act(moved, 'up', 'nulle.part.0'), moved, 'a path that leads nowhere changes nothing');
});

test('a criterion goes with its figures, and the first free key comes back', () => {
  const two = withNewCriterion(blank);
  const indicators = [{ key: 'emplois', criterion: 'C1' }];
  const gone = withoutCriterion({ ...two, indicators }, 'C1');
  assert.deepEqual([criteriaKeys(gone), gone['indicators']], [['C2'], []]);
  assert.deepEqual(criteriaKeys(withNewCriterion(gone)), ['C2', 'C1']);
  const back = withPart(gone, 'C1', partOf(two, 'C1'));
  assert.deepEqual(
    criteriaKeys(back),
    ['C2', 'C1'],
    'what was typed in a criterion taken away brings it back',
  );
});

test('every fault of a blank page leads to a field that exists on a page that exists', () => {
  const file = withNewCriterion(blank);
  const read = readCallFile(file);
  assert.ok(!read.ok);
  const places = read.refusals.map((fault) => faultPlace(file, fault));
  assert.ok(places.every((one) => one.empty && one.named !== null));
  assert.ok(places.some((one) => one.page === 'C1' && one.field === 'looksAt.fr'));
  const figure = { ...blank, indicators: [{ key: 'x', criterion: 'C1', name: { fr: '', en: 'x' } }] };
  const place = faultPlace(figure, { code: 'SHAPE', at: 'indicators.0.name.fr' });
  assert.deepEqual(
    [place.page, place.field, place.named?.fr],
    ['C1', 'indicators.0.name.fr', 'indicateur 1 › Nom (français)'],
  );
});

test('a difference follows things by their key, and says what came, went and moved', () => {
  const rule = (key: string, says: string) => ({ key, says: { fr: says, en: says }, values: [] });
  const was = { ...blank, rules: [rule('a', 'Douze au plus'), rule('b', 'Un totem'), rule('c', 'Un local')] };
  const now = { ...blank, rules: [rule('c', 'Un local'), rule('a', 'Treize au plus'), rule('d', 'Un site')] };
  const said = callDifferences(callFields, { was, now, files: [was, now] }).map(
    (one) => `${one.where.fr} | ${one.was?.fr.slice(0, 40) ?? '∅'} | ${one.now?.fr.slice(0, 40) ?? '∅'}`,
  );
  assert.deepEqual(said, [
    'Règle « Un totem » | Énoncé de la règle : Un totem | ∅',
    'Règle « Treize au plus » › Énoncé de la règle | Douze au plus | Treize au plus',
    'Règle « Un site » | ∅ | Énoncé de la règle : Un site',
    'Règles vérifiables : ordre | « Treize au plus » ; « Un local » | « Un local » ; « Treize au plus »',
  ]);
  assert.deepEqual(callDifferences(callFields, { was, now: was, files: [was, was] }), []);
});

test('a draft file may lack anything, and holds nothing of another shape', () => {
  const read = (value: unknown) => readDraftFile(JSON.stringify(value));
  assert.ok(read({}).ok);
  assert.ok(
    read({ ...blank, numerusClausus: 'dix' }).ok,
    'a number that is none is kept, as the forms keep it',
  );
  const wrong = read({ criteria: [{ key: 'Premier' }], rules: 'aucune', name: ['Capitales'] });
  assert.ok(!wrong.ok);
  assert.deepEqual(wrong.refusals.map((one) => one.at).sort(), ['criteria.0.key', 'name', 'rules']);
  assert.ok(!readDraftFile('{').ok);
});

test('the frame holds every parameter of a call: saving it drops none, and an erratum hides none', () => {
  const saved = readDraftFields(frameFields, typed({}))['parameters'] as JsonObject;
  assert.deepEqual(Object.keys(saved).sort(), Object.keys(callFile.shape.parameters.shape).sort());
});
