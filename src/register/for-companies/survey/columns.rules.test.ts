import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { QuestionItem, Questionnaire } from '#kit/questionnaire/definition.ts';
import { ownField } from '#register/actors/fields/describe.rules.ts';
import { questionsUnlikeColumns, withColumnChoices } from './columns.rules.ts';
import { itemField, keepsAnswers } from './own-questions.rules.ts';
import { convert } from './questions.rules.ts';

const said = (text: string) => ({ fr: text, en: text });
const choices = ['Amorçage', 'Série A', 'Ancien'].map((name, rank) => ({
  code: `choice_${rank + 1}`,
  name,
  removed: rank === 2,
}));
const column = ownField({ key: 'col_1', label: said('Stade'), type: 'choice', choices, public: true });
const links = [{ key: 'question_13', column: 'col_1' }];

function asking(changes: Partial<QuestionItem>): Questionnaire {
  const item: QuestionItem = {
    kind: 'question',
    key: '13',
    label: said('Stade'),
    type: 'text',
    required: true,
  };
  return { items: [{ ...item, ...changes }], rules: [], lastKey: 15 };
}

const own = asking({
  type: 'choice',
  choices: [
    { key: 'c14', label: said('amorcage') },
    { key: 'c15', label: said('Autre') },
  ],
});
const keysOf = ({ items: [item] }: Questionnaire): string[] =>
  (item?.kind === 'question' && item.choices?.map(({ key }) => key)) || [];

test('a question linked to a column takes its choices, and each answer then fills it', () => {
  const linked = withColumnChoices(asking({}), links, [column], false);
  assert.deepEqual(
    linked.items.flatMap((item) => keysOf(linked).map((key) => convert(key, itemField(item), column))),
    ['choice_1', 'choice_2'],
  );
  assert.equal(linked.lastKey, 17);
  assert.equal(questionsUnlikeColumns(asking({}), links, [column]).length, 1);
  assert.deepEqual(questionsUnlikeColumns(linked, links, [column]), []);
  assert.deepEqual(withColumnChoices(linked, links, [column], false), linked);
});

test('a choice with the same name keeps its key, and an answered question loses nothing', () => {
  assert.deepEqual(keysOf(withColumnChoices(own, links, [column], false)), ['c14', 'c16']);
  assert.deepEqual(keysOf(withColumnChoices(own, links, [column], true)), ['c14', 'c15', 'c16']);
  assert.ok(keepsAnswers(asking({}), withColumnChoices(asking({}), links, [column], true)));
});
