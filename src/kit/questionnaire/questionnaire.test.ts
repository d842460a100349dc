import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Said } from '../base/i18n.ts';
import { describeField } from '../fields/describe.ts';
import { formOf } from '../http/form.ts';
import { type Answers, answerTexts, budgetLines, type Texts } from './answers.ts';
import { conditionProblems } from './conditions.ts';
import {
  type AnswerType,
  type BudgetItem,
  type Condition,
  emptyQuestionnaire,
  type Item,
  limits,
  type QuestionItem,
  type Questionnaire,
  type Test,
} from './definition.ts';
import {
  checked,
  copyFrom,
  duplicate,
  type Edited,
  locate,
  move,
  publishable,
  remove,
  restore,
} from './editor/edits.ts';
import { itemValues, withItem } from './editor/item-form.ts';
import { withPasted } from './editor/paste.ts';
import { evaluate } from './evaluate.ts';
import { prefill, siretSources } from './prefill.ts';
import { answersShape, apiAnswers } from './reading/api.ts';
import { answerColumns, answerMergeFields, answerSheets } from './reading/columns.ts';
import { answerBlocks, answerDifferences } from './reading/shown.ts';
import { questionnaireDifferences, questionnaireSummary } from './summary.ts';
import { followVersion, itemChanges } from './versions.ts';

const said = (fr: string): Said => ({ fr, en: fr });
const entries = (...keys: string[]) => keys.map((key) => ({ key, label: said(`Nom ${key}`) }));
const ask = (key: string, type: AnswerType, more: Partial<QuestionItem> = {}): QuestionItem => ({
  kind: 'question',
  key,
  label: said(`Question ${key}`),
  type,
  required: true,
  ...more,
});
const all = (...tests: Test[]): Condition => ({ match: 'all', tests });
const of = (...items: Item[]): Questionnaire => ({ items, rules: [], lastKey: 50 });
const ownFields = ['cost', 'asked'].map((key) => describeField({ key, type: 'amount', label: said(key) }));
const read = (one: Questionnaire, texts: Texts) => evaluate(one, texts, { lang: 'fr', ownFields });
const faults = (one: Questionnaire, texts: Texts) =>
  read(one, texts).faults.map(({ field, code }) => `${field} ${code}`);
const codes = (edited: Edited) => (edited.ok ? [] : edited.refusals.map((one) => one.code));
const result = (edited: Edited): Questionnaire =>
  edited.ok ? edited.value : assert.fail(codes(edited).join());

const team: Item = {
  kind: 'rows',
  key: '5',
  label: said('Équipe'),
  required: true,
  columns: [ask('6', 'text'), ask('7', 'amount')],
};
const budget: BudgetItem = {
  kind: 'budget',
  key: '9',
  label: said('Budget'),
  required: true,
  costs: entries('l1', 'l2'),
  resources: entries('l3'),
  open: true,
  checks: ['balanced', 'cost', 'asked'],
};

test('each type is read as people type it, held to its bounds, and read back from its form', () => {
  const cases: [AnswerType, string, unknown, Partial<QuestionItem>?][] = [
    ['text', ' N/A ', 'N/A'],
    ['integer', '12 000', '12000'],
    ['number', '-1 234,5', '-1234.5'],
    ['amount', '1 200,50 €', '120050', { min: '120050', max: '120050' }],
    ['day', '3 avril 2026', '2026-04-03', { min: '2026-04-03' }],
    ['boolean', 'no', 'no'],
    ['choices', 'c1\nc2', ['c1', 'c2'], { choices: entries('c1', 'c2') }],
    ['email', 'Lea@Ondine.invalid', 'lea@ondine.invalid'],
    ['siret', '000 000 109 00017', '00000010900017'],
  ];
  for (const [type, text, value, more] of cases) {
    const one = of(ask('1', type, more));
    const { answers } = read(one, { reply1: text });
    assert.deepEqual(answers, { 1: value });
    assert.deepEqual(read(one, answerTexts(one, answers, 'fr')).answers, answers);
    assert.deepEqual(faults(one, {}), ['reply1 REQUIRED']);
  }
  assert.deepEqual(faults(of(ask('1', 'amount', { max: '100' })), { reply1: '1,01' }), ['reply1 TOO_LARGE']);
  assert.deepEqual(faults(of(ask('1', 'day', { min: '2026-01-02' })), { reply1: '2026-01-01' }), [
    'reply1 DAY_TOO_EARLY',
  ]);
  assert.deepEqual(faults(of(ask('1', 'long', { maxLength: 3 })), { reply1: 'Long' }), ['reply1 TOO_LONG']);
  const formatted = of(ask('1', 'markdown', { maxLength: 7 }));
  assert.deepEqual(faults(formatted, { reply1: '**Un** [prix](https://prix.example/2026)' }), []);
  assert.deepEqual(faults(formatted, { reply1: '**Des** prix' }), ['reply1 TOO_LONG']);
  assert.deepEqual(faults(of(ask('1', 'choice', { choices: entries('c1') })), { reply1: 'c2' }), [
    'reply1 CHOICE_UNKNOWN',
  ]);
});

test('a hidden answer is absent: not required, not filed, and unable to show a question or to break a rule', () => {
  const one: Questionnaire = {
    ...of(
      ask('1', 'boolean'),
      { kind: 'section', key: '2', label: said('Export'), when: all({ key: '1', op: '=', value: 'yes' }) },
      ask('3', 'integer'),
      ask('8', 'file'),
      { kind: 'section', key: '10', label: said('Suite') },
      ask('4', 'text', {
        when: {
          match: 'any',
          tests: [
            { key: '3', op: '>', value: '9' },
            { key: 'asked', op: '>=', value: '500' },
          ],
        },
      }),
    ),
    rules: [{ key: '20', when: all({ key: '3', op: '>=', value: '50' }), message: said('Trop grand') }],
  };
  const context = { lang: 'fr', ownFields, hasFile: () => false } as const;
  const hidden = evaluate(one, { reply1: 'no', reply3: '60', reply4: 'Gardé' }, context);
  assert.deepEqual([hidden.answers, hidden.faults, [...hidden.shown]], [{ 1: 'no' }, [], ['1', '10']]);
  const shown = evaluate(one, { reply1: 'yes', reply3: '60' }, context);
  assert.deepEqual(
    shown.faults.map((fault) => fault.code),
    ['INELIGIBLE', 'DOCUMENT_MISSING', 'REQUIRED'],
  );
  assert.deepEqual(faults(one, { reply1: 'no', asked: '5' }), ['reply4 REQUIRED']);
});

test('rows have no limit of 12; a blank one is ignored and a partial one refused', () => {
  const rows = (count: number) =>
    Object.fromEntries(
      Array.from({ length: count }, (_, at) => [
        [`reply5.${at + 1}.6`, `Nom ${at}`],
        [`reply5.${at + 1}.7`, '1'],
      ]).flat(),
    );
  const { answers } = read(of(team), { ...rows(30), 'reply5.31.6': '' });
  assert.partialDeepStrictEqual(answers[5], { rows: [{ key: '30', cells: { 6: 'Nom 29', 7: '100' } }] });
  assert.deepEqual(read(of(team), answerTexts(of(team), answers, 'en')).answers, answers);
  assert.deepEqual(faults(of(team), { 'reply5.4.6': 'Léa' }), ['reply5.4.7 REQUIRED']);
  assert.deepEqual(faults(of(team), {}), ['reply5 ROW_REQUIRED']);
  assert.deepEqual(faults(of(team), rows(limits.rows + 1)), ['reply5 TOO_MANY_ROWS']);
});

test('a budget adds up in cents, and a failed check states the difference', () => {
  const texts = {
    'reply9.costs.l1': '0,10',
    'reply9.costs.cost1': '0,20',
    'reply9.costs.cost1.label': 'Stand',
    'reply9.resources.l3': '0,30',
  };
  const { answers, faults: none } = read(of(budget), { ...texts, cost: '0,30', asked: '0,30' });
  assert.deepEqual(none, []);
  assert.deepEqual(
    budgetLines(budget, answers, 'fr').map(({ key, cents }) => [key, cents]),
    [
      ['l1', 10n],
      ['cost1', 20n],
      ['l3', 30n],
    ],
  );
  assert.deepEqual(read(of(budget), answerTexts(of(budget), answers, 'fr')).answers, answers);
  const refused = read(of(budget), {
    ...texts,
    'reply9.resources.l3': '0,29',
    cost: '0,37',
    asked: '0,35',
  }).faults;
  assert.deepEqual(
    refused.map(({ code, sentence }) => [code, sentence.replace(/\(.*\)/, '').match(/0,\d\d/)?.[0]]),
    [
      ['COSTS_OVER_RESOURCES', '0,01'],
      ['COSTS_UNDER_COST', '0,07'],
      ['COSTS_UNDER_ASKED', '0,05'],
    ],
  );
  assert.deepEqual(faults(of(budget), { 'reply9.costs.cost1': '5' }), ['reply9.costs.cost1.label REQUIRED']);
  assert.deepEqual(faults(of(budget), { 'reply9.costs.l1': 'à voir', 'reply9.resources.l3': '5' }), [
    'reply9.costs.l1 AMOUNT_INVALID',
  ]);
  assert.deepEqual(faults(of(budget), {}), ['reply9 BUDGET_REQUIRED']);
});

test('a draft follows a new version: what fits is converted, the rest is set aside', () => {
  const was = of(
    ask('1', 'text'),
    ask('2', 'text'),
    ask('3', 'choices', { choices: entries('c1', 'c2') }),
    ask('4', 'long'),
    team,
    budget,
  );
  const now = of(
    ask('1', 'choice', { choices: entries('c7') }),
    ask('2', 'amount'),
    ask('3', 'choices', { choices: entries('c1') }),
    { ...team, columns: [ask('6', 'text')] },
    { ...budget, costs: entries('l1'), open: false },
    ask('11', 'text'),
  );
  const typed = {
    reply1: 'nom C7',
    reply2: 'environ dix',
    reply3: 'c1\nc2',
    reply4: 'Un long texte',
    'reply5.1.6': 'Léa',
    'reply5.1.7': '12',
    'reply9.costs.l1': '1',
    'reply9.costs.l2': '2',
    'reply9.costs.cost1': '3',
    'reply9.costs.cost1.label': 'Stand',
  };
  const texts = followVersion(was, now, typed, 'fr');
  assert.partialDeepStrictEqual(texts, {
    reply1: 'c7',
    reply2: '',
    reply3: 'c1',
    'reply5.1.6': 'Léa',
    'reply9.costs.l1': '1',
    'former.2': 'Question 2\nenviron dix',
    'former.3': 'Question 3\nNom c1 ; Nom c2',
    'former.4': 'Question 4\nUn long texte',
    'former.9': 'Budget\nNom l2 – 2\nStand – 3',
  });
  assert.match(texts['former.5'] ?? '', /Question 7 – 12/);
  assert.deepEqual(followVersion(was, now, texts, 'fr'), texts);
  assert.deepEqual([itemChanges(was, now).get('2'), itemChanges(was, now).get('11')], ['changed', 'added']);
  assert.equal(questionnaireDifferences(was, now).length, 7);
});

test('a change that would break a condition is refused by name', () => {
  const when = all({ key: '1', op: '=', value: 'c1' });
  const one = of(ask('1', 'choice', { choices: entries('c1', 'c2') }), ask('2', 'text', { when }));
  const after = (edited: Edited) => codes(checked(one, result(edited), [], 'fr'));
  const edit = (key: string, changes: Texts): Edited => {
    const setting = { questionnaire: one, ownFields: [], lang: 'fr' } as const;
    const values = Object.entries({ ...itemValues(locate(one, key) ?? assert.fail(), setting), ...changes });
    const form = formOf(new URLSearchParams(values.map(([name, text]) => [name, String(text ?? '')])));
    return withItem(form, { kind: 'question', key, parent: null }, setting);
  };
  assert.deepEqual(after(remove(one, '1')), ['REFERS_TO_REMOVED']);
  assert.deepEqual(after(move(one, '2', -1)), ['REFERS_TO_LATER']);
  assert.deepEqual(after(edit('2', { test1: '2 answered' })), ['REFERS_TO_ITSELF']);
  assert.deepEqual(after(edit('1', { type: 'amount' })), ['REFERS_TO_UNFIT']);
  assert.deepEqual(after(edit('1', { 'choices.c1.Fr': '' })), ['REFERS_TO_UNFIT']);
  assert.deepEqual(result(checked(one, result(edit('2', {})), [], 'fr')), one);
  const reworded = result(
    edit('1', { 'choices.c1.Fr': 'Santé', 'choices.c2.rank': '1', choices: '- Mer\tSea' }),
  );
  assert.partialDeepStrictEqual(reworded.items[0], {
    choices: [
      { key: 'c2' },
      { key: 'c1', label: said('Santé') },
      { key: 'c51', label: { fr: 'Mer', en: 'Sea' } },
    ],
  });
  assert.deepEqual(codes(edit('2', { type: 'day', min: '2027-01-01', max: '31/12/2026' })), [
    'MAX_UNDER_MIN',
  ]);
  // Stored by other means, such a condition is not met.
  assert.deepEqual(
    [...read(of(ask('1', 'text', { when: all({ key: '1', op: 'answered' }) })), { reply1: 'x' }).shown],
    [],
  );
});

test('keys are never used twice; a copy keeps its conditions, and a removed question comes back under its key', () => {
  const one = of(
    { kind: 'section', key: '1', label: said('A') },
    ask('2', 'boolean'),
    ask('3', 'text', { when: all({ key: '2', op: '=', value: 'yes' }) }),
  );
  const doubled = result(duplicate(one, '1'));
  assert.deepEqual(
    doubled.items.map((item) => item.key),
    ['1', '2', '3', '51', '52', '53'],
  );
  assert.equal(doubled.items[5]?.when?.tests[0]?.key, '52');
  const removed = result(remove(doubled, '53'));
  assert.equal(result(withPasted(removed, 'Autre', 'text', true)).items.at(-1)?.key, '54');
  assert.deepEqual(result(restore(removed, '53')).items, doubled.items);
  const copied = copyFrom(emptyQuestionnaire, {
    ...one,
    rules: [{ key: '4', when: all({ key: 'cost', op: '>', value: '1' }), message: said('Non') }],
  });
  assert.deepEqual(conditionProblems(copied, ownFields), []);
  assert.deepEqual(codes(publishable(copied, [], 'fr')), ['REFERS_TO_REMOVED']);
});

test('a pasted list gives sections, questions and choices, up to the limit', () => {
  const pasted = (text: string) => result(withPasted(emptyQuestionnaire, text, 'long', true)).items;
  assert.partialDeepStrictEqual(pasted('# Projet\n\n1. Secteur ?\tSector?\n - Santé\n• Mer\n2) Résumé'), [
    { kind: 'section', label: said('Projet') },
    {
      type: 'choice',
      label: { fr: 'Secteur ?', en: 'Sector?' },
      choices: [{ label: said('Santé') }, { label: said('Mer') }],
    },
    { type: 'long', label: said('Résumé') },
  ]);
  assert.equal(pasted('- Une\n- Deux').length, 2);
  assert.deepEqual(codes(withPasted(emptyQuestionnaire, 'Q\n'.repeat(1500), 'long', true)), [
    'TOO_MANY_ITEMS',
  ]);
});

test('a SIRET fills the blanks once, never replaces what was typed, and is kept when unknown', async () => {
  const [known, unknown] = ['00000010900017', '73282932000074'];
  const fill = (fact: 'name' | 'town' | 'createdOn') => ({ prefill: { from: '1', fact } });
  const sources = siretSources(
    of(
      ask('1', 'siret'),
      ask('2', 'text', fill('name')),
      ask('3', 'text', fill('town')),
      ask('4', 'day', fill('createdOn')),
    ),
    [],
  );
  const run = (texts: Texts) =>
    prefill(
      sources,
      texts,
      async (siret) => (siret === known ? { name: 'ONDINE', town: 'BREST', createdOn: '2025-03-04' } : null),
      'fr',
    );
  const { filled } = await run({ reply1: known, reply3: 'Plouzané' });
  assert.deepEqual(filled, { 'prefilled.1': known, reply2: 'ONDINE', reply4: '2025-03-04' });
  assert.deepEqual((await run({ ...filled, reply1: known, reply2: '' })).filled, {});
  const other = await run({ ...filled, reply1: unknown, reply4: '2024-01-01' });
  assert.deepEqual([other.filled, other.unknown], [{ 'prefilled.1': unknown, reply2: '' }, ['reply1']]);
});

test('readers get every version’s answers by key, and equal wordings stay apart', () => {
  const same = { label: said('Montant') };
  const first = of(
    ask('1', 'amount', same),
    ask('2', 'amount', same),
    ask('3', 'text'),
    ask('4', 'boolean'),
    team,
    budget,
  );
  const second = of(ask('1', 'amount', same), ask('3', 'integer'), team, budget);
  const money = { costs: [{ key: 'l1', label: null, cents: '500' }], resources: [] };
  const rows: { questionnaire: Questionnaire; answers: Answers }[] = [
    {
      questionnaire: first,
      answers: {
        1: '100',
        2: '200',
        3: 'dix',
        4: 'no',
        5: { rows: [{ key: '2', cells: { 6: 'Léa', 7: '700' } }] },
      },
    },
    { questionnaire: second, answers: { 3: '10', 9: money } },
  ];
  const source = { versions: [first, second], of: (row: (typeof rows)[number]) => row };
  const columns = answerColumns(source, 'fr');
  const cells = Object.fromEntries(columns.map((one) => [one.id, rows.map((row) => one.value(row))]));
  assert.partialDeepStrictEqual(cells, {
    'reponse-1': [100n, null],
    'reponse-2': [200n, null],
    'reponse-3': ['dix', '10'],
    'reponse-9-depenses': [null, 500n],
    'reponse-9-ressources': [null, null],
  });
  assert.equal(new Set(columns.map((one) => one.head)).size, columns.length);
  assert.deepEqual(
    answerSheets(source, 'fr').map((sheet) =>
      rows.flatMap(sheet.rowsOf).map((row) => sheet.columns.map((one) => one.value(row))),
    ),
    [[[1, 'Léa', 700n]], [[1, 'Dépenses', 'Nom l1', 500n]]],
  );
  const quoted = answerMergeFields(source, 'fr').find((one) => one.id === 'reponse-4');
  assert.deepEqual(
    rows.map((row) => quoted?.value(row, 'en')),
    ['No', null],
  );
  const answers = { ...rows[0]?.answers, 9: money };
  assert.partialDeepStrictEqual(answersShape.parse(apiAnswers(first, answers)), [
    { key: '1', value: 100 },
    { key: '4', value: false },
    { key: '5', rows: [{ key: '2', cells: [{ value: 'Léa' }, { value: 700 }] }] },
    { key: '9', lines: [{ key: 'l1', side: 'costs', cents: 500 }] },
  ]);
  assert.equal(answerBlocks(first, answers, 'fr').filter((one) => one.kind === 'table').length, 2);
  assert.partialDeepStrictEqual(answerDifferences(first, answers, { ...answers, 3: 'onze' }), [
    { was: said('dix'), now: said('onze') },
  ]);
});

test('a summary lists each question, a column under its table’s name, then the rules', () => {
  const name = {
    kind: 'question',
    key: '2',
    type: 'text',
    required: true,
    label: { fr: 'Nom', en: 'Name' },
  } as const;
  const summary = questionnaireSummary(
    {
      items: [
        { kind: 'rows', key: '1', required: true, label: { fr: 'Équipe', en: 'Team' }, columns: [name] },
        { ...name, key: '3' },
      ],
      rules: [
        { key: '4', when: { match: 'all', tests: [{ key: '3', op: 'answered' }] }, message: name.label },
      ],
      lastKey: 4,
    },
    'en',
  );
  assert.deepEqual(
    summary.map((one) => one.label),
    ['Team', 'Team, Name', 'Name', 'Eligibility'],
  );
});
