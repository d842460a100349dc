// What a questionnaire asks, as its owner stores it. See docs/reference/calls.md#questionnaires.

import { z } from 'zod';
import { parseIban } from '../base/iban.ts';
import { memoize } from '../base/memoize.ts';
import { ok, refuse } from '../base/result.ts';
import { describeField } from '../fields/describe.ts';
import { faultOf } from '../fields/faults.ts';
import type { Field, Parser } from '../fields/field.ts';

export const limits = {
  /** Questions, columns, sections and texts together. */
  items: 300,
  /** The choices of a question, or the lines on one side of a budget. */
  entries: 200,
  columns: 20,
  rows: 200,
  rules: 50,
  tests: 10,
  /** Of one budget. */
  caps: 20,
  ageMonths: 1200,
  label: 500,
  text: 5000,
  answer: 20_000,
} as const;

export const answerTypes = [
  'text',
  'long',
  'markdown',
  'integer',
  'number',
  'amount',
  'day',
  'date',
  'boolean',
  'choice',
  'choices',
  'email',
  'phone',
  'link',
  'file',
  'siret',
  'iban',
] as const;
export type AnswerType = (typeof answerTypes)[number];

/** What a SIRET can fill in. */
export const unitFacts = ['name', 'address', 'town', 'activity', 'createdOn', 'headcount'] as const;
export type UnitFact = (typeof unitFacts)[number];

/** The fields of a company's page to which a question can be tied. */
export const companyFields = [
  'name',
  'commune',
  'website',
  'active_from',
  'summary_fr',
  'summary_en',
  'domains',
] as const;

/** The same for its figures. Such a question also has a `companyYear`. */
export const companyFigures = ['headcount', 'turnover'] as const;
export type CompanyFigure = (typeof companyFigures)[number];

export const tiedFields = [
  ...companyFields,
  ...companyFigures,
  'current_headcount',
  'representative',
  'logo',
] as const;
export type TiedField = (typeof tiedFields)[number];

export const companyYears = { min: 1990, max: 2100 } as const;

export function isCompanyFigure(field: string | undefined): field is CompanyFigure {
  return companyFigures.some((one) => one === field);
}

/** They compare the time from a date to the day of filing with a number of months. Only an eligibility rule has them. */
export const ageOperators = ['age>=', 'age>', 'age<'] as const;
export type AgeOperator = (typeof ageOperators)[number];

export const operators = ['=', '!=', '>', '>=', '<', '<=', 'answered', ...ageOperators] as const;

export const budgetSides = ['costs', 'resources'] as const;
export type BudgetSide = (typeof budgetSides)[number];

/** `cost` and `asked` compare the costs with the owner's own field of that key. */
export const budgetChecks = ['balanced', 'cost', 'asked'] as const;

const key = z.string().regex(/^[\w-]{1,60}$/);
const said = z.object({ fr: z.string().min(1).max(limits.text), en: z.string().min(1).max(limits.text) });
const entries = z.array(z.object({ key, label: said })).max(limits.entries);
const test = z.object({ key, op: z.enum(operators), value: z.string().optional() });
const condition = z.object({ match: z.enum(['all', 'any']), tests: z.array(test).min(1).max(limits.tests) });
const common = { key, label: said, hint: said.optional(), when: condition.optional() };

/** `hiddenFromJury` is absent until somebody chooses: see `jurySetting`. */
const answered = { ...common, hiddenFromJury: z.boolean().optional() };

const question = z.object({
  ...answered,
  kind: z.literal('question'),
  type: z.enum(answerTypes),
  required: z.boolean(),
  choices: entries.optional(),
  /** The bounds of a number, an amount or a day, in standard form. */
  min: z.string().optional(),
  max: z.string().optional(),
  maxLength: z.int().min(1).max(limits.answer).optional(),
  prefill: z.object({ from: key, fact: z.enum(unitFacts) }).optional(),
  companyField: z.enum(tiedFields).optional(),
  companyYear: z.int().min(companyYears.min).max(companyYears.max).optional(),
});

const rows = z.object({
  ...answered,
  kind: z.literal('rows'),
  required: z.boolean(),
  columns: z.array(question).max(limits.columns),
});

/** Among the lines that a cap is a share of: all the costs. */
export const totalCosts = 'total';

/** The most that one fixed line may hold. With an amount and a share, both apply. */
const cap = z.object({
  line: key,
  cents: z.string().regex(/^\d+$/).optional(),
  /** Hundredths of a per cent. */
  share: z.int().min(1).max(10_000).optional(),
  /** The lines whose sum it is a share of. Empty: all the other lines of its side, added ones included. */
  of: z.array(key).max(2 * limits.entries),
});

const budget = z.object({
  ...answered,
  kind: z.literal('budget'),
  required: z.boolean(),
  costs: entries,
  resources: entries,
  /** Whoever answers may add lines. */
  open: z.boolean(),
  checks: z.array(z.enum(budgetChecks)),
  caps: z.array(cap).max(limits.caps).optional(),
  /** The key of the resource that must equal the owner's field `asked`. */
  grantLine: key.optional(),
});

const item = z.discriminatedUnion('kind', [
  question,
  rows,
  budget,
  // A section runs until the next one.
  z.object({ ...common, kind: z.literal('section') }),
  z.object({ ...common, kind: z.literal('note') }),
]);

/** Whoever meets `when` is not eligible, and reads `message`. */
const rule = z.object({ key, when: condition, message: said });

export const questionnaireShape = z.object({
  items: z.array(item).max(limits.items),
  rules: z.array(rule).max(limits.rules),
  /** The last number given as a key. It only grows, so that no key is used twice. */
  lastKey: z.int().min(0),
  /** In a working copy only: what the editor can put back, and after which item. */
  removed: z.array(z.object({ item, after: key.nullable(), parent: key.nullable() })).optional(),
});

export type Questionnaire = z.output<typeof questionnaireShape>;
export type Item = z.output<typeof item>;
export type QuestionItem = z.output<typeof question>;
export type RowsItem = z.output<typeof rows>;
export type BudgetItem = z.output<typeof budget>;
export type LineCap = z.output<typeof cap>;
export type Entry = z.output<typeof entries>[number];
export type Test = z.output<typeof test>;
export type Condition = z.output<typeof condition>;
export type EligibilityRule = z.output<typeof rule>;

export const emptyQuestionnaire: Questionnaire = { items: [], rules: [], lastKey: 0 };

/** The items, each followed by its columns. */
export function allItems({ items }: Pick<Questionnaire, 'items'>): Item[] {
  return items.flatMap((one): Item[] => (one.kind === 'rows' ? [one, ...one.columns] : [one]));
}

export function isFile(one: Item): one is QuestionItem & { readonly type: 'file' } {
  return one.kind === 'question' && one.type === 'file';
}

export function isAgeOperator(op: Test['op']): op is AgeOperator {
  return ageOperators.some((one) => one === op);
}

export function isText(type: AnswerType): boolean {
  return type === 'text' || type === 'long' || type === 'markdown';
}

/** The types that take `min` and `max`. */
export function isBounded(type: AnswerType): boolean {
  return type === 'integer' || type === 'number' || type === 'amount' || type === 'day';
}

const readIban: Parser = (text) => {
  const iban = parseIban(text);
  return iban ? ok(iban) : refuse(faultOf('IBAN_INVALID'));
};

/** The field that reads and shows a question's answer. It leaves `required` and the bounds to `evaluate`. */
export const fieldOf: (question: QuestionItem) => Field = memoize(
  ({ key, type, label, hint, choices = [], maxLength }: QuestionItem): Field =>
    describeField({
      key,
      type: type === 'file' || type === 'iban' ? 'text' : type,
      ...(type === 'iban' && { parseOne: readIban }),
      label,
      ...(hint && { hint }),
      ...(isText(type) && { max: maxLength ?? (type === 'text' ? 256 : 5000) }),
      choices: choices.map((one) => ({ code: one.key, label: one.label, parent: null })),
    }),
);
