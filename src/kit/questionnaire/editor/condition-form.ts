// A condition in the editor: each test is chosen in a list, with a value to type only for a number, a date or a text.
import { inLang, type Lang } from '../../base/i18n.ts';
import type { Field } from '../../fields/field.ts';
import { formValue } from '../../fields/form.ts';
import type { Choice } from '../../forms/fields.tsx';
import type { Question } from '../../forms/questions.tsx';
import type { Texts } from '../answers.ts';
import { operatorName, operatorsOf } from '../conditions.ts';
import { type Condition, isAgeOperator, limits, operators, type Test } from '../definition.ts';
import { editorWords } from './messages.ts';
import type { EditorReader } from './reader.ts';

function takesValue(field: Field, op: Test['op']): boolean {
  return op !== 'answered' && field.choices.length === 0;
}

function testChoices(
  fields: readonly Field[],
  lang: Lang,
  isRule: boolean,
): (Choice & { readonly typed: boolean })[] {
  return fields.flatMap((field) => {
    const label = field.label[lang];
    const name = label.length > 60 ? `${label.slice(0, 59).toWellFormed()}…` : label;
    return operatorsOf(field, isRule).flatMap((op) => {
      const [value, text] = [`${field.key} ${op}`, `${name} – ${operatorName(field, op, lang)}`];
      const typed = takesValue(field, op);
      if (isAgeOperator(op))
        return [{ value, label: `${text}… ${editorWords.inMonths[lang]}`, group: name, typed }];
      if (typed || op === 'answered')
        return [{ value, label: typed ? `${text}…` : text, group: name, typed }];
      return field.choices.map((one) => ({
        value: `${value} ${one.code}`,
        label: `${text} ${one.label[lang]}`,
        group: name,
        typed,
      }));
    });
  });
}

/** The tests that it has, and two more under a fold. */
export function conditionQuestions(
  held: Condition | undefined,
  fields: readonly Field[],
  lang: Lang,
  isRule = false,
): Question[] {
  const w = inLang(editorWords, lang);
  const choices = testChoices(fields, lang, isRule);
  const typed = choices.filter((one) => one.typed).map((one) => one.value);
  const test = (rank: number): Question[] => [
    { kind: 'picker', name: `test${rank}`, label: w.test(rank), choices, prompt: w.noTest },
    {
      kind: 'text',
      name: `value${rank}`,
      label: w.testValue(rank),
      width: 'medium',
      when: { name: `test${rank}`, is: typed },
    },
  ];
  const count = held?.tests.length ?? 1;
  const ranks = Array.from({ length: Math.min(limits.tests, count + 2) }, (_, index) => index + 1);
  const match: Question = {
    kind: 'choice',
    name: 'match',
    label: w.match,
    prompt: w.matchAll,
    choices: [{ value: 'any', label: w.matchAny }],
  };
  const more = [...ranks.slice(count).flatMap(test), ...(count === 1 ? [match] : [])];
  return [
    ...ranks.slice(0, count).flatMap(test),
    ...(more.length > 0
      ? [{ kind: 'group', name: 'more', label: w.moreTests, folded: true, questions: more } as const]
      : []),
    ...(count > 1 ? [match] : []),
  ];
}

export function conditionValues(held: Condition | undefined, fields: readonly Field[], lang: Lang): Texts {
  const values: Record<string, string> = { match: held?.match === 'any' ? 'any' : '' };
  for (const [index, { key, op, value }] of (held?.tests ?? []).entries()) {
    const field = fields.find((one) => one.key === key);
    const isTyped = field && takesValue(field, op) && value !== undefined;
    values[`test${index + 1}`] = [key, op, ...(isTyped || value === undefined ? [] : [value])].join(' ');
    if (isTyped && isAgeOperator(op)) values[`value${index + 1}`] = value;
    else if (isTyped)
      values[`value${index + 1}`] =
        /^\d+$/.test(value) || field.type !== 'amount' ? formValue(field, value, lang) : value;
  }
  return values;
}

/** Undefined without a test. Whether each test refers to an earlier question is for `checked` to say. */
export function readCondition(read: EditorReader, fields: readonly Field[]): Condition | undefined {
  const tests = Array.from({ length: limits.tests }, (_, index) => index + 1)
    .filter((rank) => read.has(`test${rank}`))
    .map((rank): Test => {
      const [key = '', sent, chosen] = read.text(`test${rank}`).split(' ');
      const op = operators.find((one) => one === sent);
      if (!op) read.object(`test${rank}`, 'NOT_OFFERED');
      if (op && isAgeOperator(op))
        return { key, op, value: String(read.count(`value${rank}`, 1, limits.ageMonths)) };
      const field = fields.find((one) => one.key === key);
      const value = field && op && takesValue(field, op) ? read.value(`value${rank}`, field, true) : chosen;
      return { key, op: op ?? '=', ...(value !== undefined && op !== 'answered' && { value }) };
    });
  return tests.length > 0 ? { match: read.has('match') ? 'any' : 'all', tests } : undefined;
}
