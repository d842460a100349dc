// The form of one question, section, text, table or budget.

import { inLang, type Lang, type Said } from '../../base/i18n.ts';
import { refuse } from '../../base/result.ts';
import type { Field } from '../../fields/field.ts';
import { formValue } from '../../fields/form.ts';
import type { FormValues } from '../../forms/form-spec.ts';
import { choicesOf, type Question } from '../../forms/questions.tsx';
import type { Form } from '../../http/form.ts';
import { companyFieldTypes } from '../company-fields.ts';
import { testableFields } from '../conditions.ts';
import {
  type AnswerType,
  answerTypes,
  type BudgetItem,
  budgetChecks,
  budgetSides,
  companyFigures,
  companyYears,
  fieldOf,
  type Item,
  isBounded,
  isCompanyFigure,
  isText,
  limits,
  type QuestionItem,
  type Questionnaire,
  tiedFields,
  unitFacts,
} from '../definition.ts';
import { checkNames, companyFieldNames, factNames, fillingWords, typeNames } from '../messages.ts';
import { jurySetting, namesBankDetails } from '../reading/for-jury.ts';
import {
  budgetRuleValues,
  capQuestions,
  grantQuestion,
  readCaps,
  readGrantLine,
} from './budget-rules-form.ts';
import { conditionQuestions, conditionValues, readCondition } from './condition-form.ts';
import { type Edited, Keys, type Located, locate, place, siblingsIn } from './edits.ts';
import { entryQuestions, entryValues, readEntries } from './entries-form.tsx';
import { editorWords } from './messages.ts';
import { EditorReader, saidValues } from './reader.ts';

/** Which item a form is about. `key` is blank for a new one. */
export interface ItemTarget {
  readonly kind: Item['kind'];
  readonly key: string;
  readonly parent: string | null;
}

interface Setting {
  readonly questionnaire: Questionnaire;
  readonly ownFields: readonly Field[];
  readonly lang: Lang;
  readonly withoutFiles?: boolean;
  readonly hasJury?: boolean;
  readonly hasCompanies?: boolean;
}

const prefillTypes: readonly AnswerType[] = ['text', 'long', 'day'];

function typesFor({ parent }: ItemTarget): AnswerType[] {
  return answerTypes.filter((one) => parent === null || (one !== 'file' && one !== 'markdown'));
}

function offeredChecks(ownFields: readonly Field[]): BudgetItem['checks'] {
  return budgetChecks.filter((one) => one === 'balanced' || ownFields.some(({ key }) => key === one));
}

export function itemQuestions(target: ItemTarget, setting: Setting): Question[] {
  return allQuestions(target, setting).map((one) =>
    setting.withoutFiles && one.kind === 'choice' && one.name === 'type'
      ? { ...one, choices: one.choices.filter(({ value }) => value !== 'file') }
      : one,
  );
}

function allQuestions(target: ItemTarget, setting: Setting): Question[] {
  const { questionnaire, ownFields, lang, hasJury, hasCompanies } = setting;
  const w = inLang(editorWords, lang);
  const { kind, key, parent } = target;
  const held = locate(questionnaire, key)?.item;
  const rank = questionnaire.items.findIndex((one) => one.key === key);
  const fields = parent
    ? []
    : testableFields(questionnaire.items.slice(0, rank < 0 ? undefined : rank), ownFields);
  const text = kind === 'note' ? ({ kind: 'long', lines: 5 } as const) : ({ kind: 'text' } as const);
  const hint = (name: string, label: string): Question[] =>
    kind === 'note' ? [] : [{ kind: 'long', lines: 2, name, label, optional: true }];
  const others = (siblingsIn(questionnaire, parent) ?? []).filter((one) => one.key !== key);
  const positions = others.map((one) => ({
    value: one.key,
    label: w.after(one.label[lang].slice(0, 70).toWellFormed()),
  }));
  const folded = (name: string, label: string, questions: Question[]): Question => ({
    kind: 'group',
    name,
    label,
    folded: true,
    questions,
  });
  const isAnswered = kind !== 'note' && kind !== 'section';
  const questions: (Question | false)[] = [
    { ...text, name: 'labelFr', label: w.labelOf(kind) },
    ...(kind === 'question' ? questionSettings(target, held, fields, lang) : []),
    ...(kind === 'question' && !parent && hasCompanies === true ? companyFieldQuestions(lang) : []),
    ...(kind === 'budget' ? budgetSettings(held, ownFields, lang) : []),
    isAnswered && { kind: 'tick', name: 'required', label: w.required },
    isAnswered &&
      hasJury === true && {
        kind: 'tick',
        name: 'hiddenFromJury',
        label: w.hideFromJury,
        hint: w.hideFromJuryHint,
      },
    ...hint('hintFr', w.hint),
    fields.length > 0 && folded('condition', w.showOnlyIf, conditionQuestions(held?.when, fields, lang)),
    folded('english', w.english, [
      { ...text, name: 'labelEn', label: w.inEnglish(w.labelOf(kind)), hint: w.englishHint, optional: true },
      ...hint('hintEn', w.inEnglish(w.hint)),
    ]),
    others.length > 0 && {
      kind: 'choice',
      name: 'after',
      label: w.position,
      prompt: false,
      choices: [
        { value: 'start', label: w.first },
        ...positions,
        ...(held ? [] : [{ value: '', label: w.last }]),
      ],
    },
  ];
  return questions.filter((one) => one !== false);
}

function questionSettings(
  target: ItemTarget,
  held: Item | undefined,
  fields: readonly Field[],
  lang: Lang,
): Question[] {
  const w = inLang(editorWords, lang);
  const when = (is: readonly string[]): Pick<Question, 'when'> => ({ when: { name: 'type', is } });
  const prefills = fields
    .filter((one) => one.type === 'siret')
    .flatMap(({ key, label }) =>
      unitFacts.map((fact) => ({
        value: `${key} ${fact}`,
        label: factNames[fact][lang],
        group: label[lang],
      })),
    );
  const prefill: Question = {
    kind: 'choice',
    name: 'prefill',
    label: w.prefill,
    choices: prefills,
    prompt: w.noPrefill,
  };
  return [
    {
      kind: 'choice',
      name: 'type',
      label: w.type,
      prompt: false,
      choices: choicesOf(inLang(typeNames, lang), typesFor(target)),
    },
    {
      kind: 'group',
      name: 'list',
      label: w.choices,
      ...when(['choice', 'choices']),
      questions: entryQuestions('choices', (held?.kind === 'question' && held.choices) || [], lang),
    },
    {
      kind: 'group',
      name: 'bounds',
      label: w.bounds,
      folded: true,
      ...when(answerTypes.filter(isBounded)),
      questions: [
        { kind: 'text', name: 'min', label: w.min, width: 'medium', optional: true },
        { kind: 'text', name: 'max', label: w.max, width: 'medium', optional: true },
      ],
    },
    {
      kind: 'group',
      name: 'length',
      label: w.length,
      folded: true,
      ...when(answerTypes.filter(isText)),
      questions: [
        { kind: 'number', name: 'maxLength', label: w.maxLength, hint: w.maxLengthHint, optional: true },
      ],
    },
    ...(prefills.length > 0 ? [{ ...prefill, ...when(prefillTypes) }] : []),
  ];
}

const tiedTypes: readonly AnswerType[] = [...new Set(Object.values(companyFieldTypes).flat())];

function companyFieldQuestions(lang: Lang): Question[] {
  const w = inLang(editorWords, lang);
  return [
    {
      kind: 'choice',
      name: 'companyField',
      label: w.companyField,
      hint: w.companyFieldHint,
      choices: choicesOf(inLang(companyFieldNames, lang), tiedFields),
      prompt: w.noCompanyField,
      optional: true,
      when: { name: 'type', is: tiedTypes },
    },
    {
      kind: 'text',
      name: 'companyYear',
      label: w.companyYear,
      hint: w.companyYearHint,
      width: 'short',
      when: { name: 'companyField', is: companyFigures },
    },
  ];
}

function budgetSettings(held: Item | undefined, ownFields: readonly Field[], lang: Lang): Question[] {
  const w = inLang(editorWords, lang);
  const budget = held?.kind === 'budget' ? held : undefined;
  const grant = offeredChecks(ownFields).includes('asked') ? [grantQuestion(budget, lang)] : [];
  return [
    ...budgetSides.map(
      (side): Question => ({
        kind: 'group',
        name: `${side}.list`,
        label: fillingWords[side][lang],
        questions: [
          ...(side === 'resources' ? grant : []),
          ...entryQuestions(side, budget?.[side] ?? [], lang),
        ],
      }),
    ),
    { kind: 'tick', name: 'open', label: w.open },
    {
      kind: 'ticks',
      name: 'checks',
      label: w.checks,
      optional: true,
      choices: choicesOf(inLang(checkNames, lang), offeredChecks(ownFields)),
    },
    capQuestions(budget, lang),
  ];
}

export function itemValues(
  { item, after }: Located,
  { questionnaire, ownFields, lang }: Setting,
): FormValues {
  const tick = (isOn: boolean): string => (isOn ? 'yes' : '');
  return {
    ...saidValues('label', item.label),
    ...saidValues('hint', item.hint),
    ...conditionValues(item.when, testableFields(questionnaire.items, ownFields), lang),
    after: after ?? 'start',
    required: tick('required' in item && item.required),
    hiddenFromJury: tick(jurySetting(item)),
    ...(item.kind === 'question' && {
      ...entryValues('choices', item.choices),
      type: item.type,
      min: formValue(fieldOf(item), item.min ?? null, lang),
      max: formValue(fieldOf(item), item.max ?? null, lang),
      maxLength: String(item.maxLength ?? ''),
      prefill: item.prefill && `${item.prefill.from} ${item.prefill.fact}`,
      companyField: item.companyField ?? '',
      companyYear: String(item.companyYear ?? ''),
    }),
    ...(item.kind === 'budget' && {
      ...entryValues('costs', item.costs),
      ...entryValues('resources', item.resources),
      open: tick(item.open),
      checks: item.checks,
      ...budgetRuleValues(item),
    }),
  };
}

type Common = Pick<QuestionItem, 'key' | 'label' | 'hint' | 'when' | 'required' | 'hiddenFromJury'>;

/** A box left empty stores nothing, so the item is not marked as changed. */
function readJurySetting(read: EditorReader, label: Said, held: Item | undefined): boolean | undefined {
  const chosen = held && 'hiddenFromJury' in held ? held.hiddenFromJury : undefined;
  const isTicked = read.has('hiddenFromJury');
  const wasOn = (held !== undefined && jurySetting(held)) || namesBankDetails(label.fr, label.en);
  return isTicked || wasOn || chosen !== undefined ? isTicked : undefined;
}

/** A form without the question keeps the setting, as long as the type of answer suits it. */
function readCompanyField(
  read: EditorReader,
  type: AnswerType,
  held: Item | undefined,
): Pick<QuestionItem, 'companyField' | 'companyYear'> {
  if (!('companyField' in read.form.values)) {
    const { companyField, companyYear } = held?.kind === 'question' ? held : {};
    if (!companyField || !companyFieldTypes[companyField].includes(type)) return {};
    return companyYear === undefined ? { companyField } : { companyField, companyYear };
  }
  if (!tiedTypes.includes(type) || !read.has('companyField')) return {};
  const companyField = read.choice('companyField', tiedFields);
  if (read.sound('companyField') && !companyFieldTypes[companyField].includes(type))
    read.object('companyField', 'COMPANY_FIELD_TYPE');
  if (!isCompanyFigure(companyField)) return { companyField };
  return { companyField, companyYear: read.count('companyYear', companyYears.min, companyYears.max) };
}

function readQuestion(
  read: EditorReader,
  common: Common,
  target: ItemTarget,
  held: Item | undefined,
  keys: Keys,
): QuestionItem {
  const type = read.choice('type', typesFor(target));
  const tie = target.parent ? {} : readCompanyField(read, type, held);
  const item: QuestionItem = { ...common, kind: 'question', type, ...tie };
  if (type === 'choice' || type === 'choices') {
    const choices = readEntries(read, 'choices', (held?.kind === 'question' && held.choices) || [], keys);
    if (choices.length === 0) read.object('choices', 'CHOICES_REQUIRED');
    return { ...item, choices };
  }
  const [min, max] = ['min', 'max'].map((name) =>
    isBounded(type) ? read.value(name, fieldOf(item)) : undefined,
  );
  if (min !== undefined && max !== undefined && (type === 'day' ? max < min : Number(max) < Number(min)))
    read.object('max', 'MAX_UNDER_MIN');
  const maxLength =
    isText(type) && read.has('maxLength') ? read.count('maxLength', 1, limits.answer) : undefined;
  if (target.parent || !prefillTypes.includes(type) || !read.has('prefill'))
    return { ...item, min, max, maxLength };
  const [from = '', sent] = read.text('prefill').split(' ');
  const fact = unitFacts.find((one) => one === sent);
  if (!fact) read.object('prefill', 'NOT_OFFERED');
  else if (type === 'day' && fact !== 'createdOn') read.object('prefill', 'PREFILL_NOT_A_DATE');
  return { ...item, min, max, maxLength, prefill: fact && { from, fact } };
}

function readBudget(
  read: EditorReader,
  common: Common,
  held: Item | undefined,
  keys: Keys,
  ownFields: readonly Field[],
): BudgetItem {
  const budget = held?.kind === 'budget' ? held : undefined;
  const [costs = [], listed = []] = budgetSides.map((side) =>
    readEntries(read, side, budget?.[side] ?? [], keys),
  );
  const { resources, grantLine } = offeredChecks(ownFields).includes('asked')
    ? readGrantLine(read, listed, budget, keys)
    : { resources: listed, grantLine: undefined };
  const caps = readCaps(read, [...costs, ...resources], budget);
  const open = read.has('open');
  const checks = offeredChecks(ownFields).filter((one) => read.form.all('checks').includes(one));
  if (!open && costs.length === 0) read.object('costs', 'LINES_REQUIRED');
  if (!open && resources.length === 0 && checks.includes('balanced'))
    read.object('resources', 'LINES_REQUIRED');
  return {
    ...common,
    kind: 'budget',
    costs,
    resources,
    open,
    checks,
    ...(grantLine && { grantLine }),
    ...(caps.length > 0 && { caps }),
  };
}

/** The questionnaire with the item of this form, added or replaced. */
export function withItem(
  form: Form,
  target: ItemTarget,
  { questionnaire, ownFields, lang, hasJury }: Setting,
): Edited {
  const { kind, parent } = target;
  const found = locate(questionnaire, target.key);
  if (target.key !== '' && (found?.item.kind !== kind || found.parent !== parent))
    return refuse({ field: null, code: 'ITEM_GONE' });
  const [read, keys, held] = [new EditorReader(form, lang), new Keys(questionnaire), found?.item];
  const base = {
    key: held?.key ?? keys.next(),
    label: read.said('label', kind === 'note' ? limits.text : limits.label),
    hint: read.optionalSaid('hint', limits.text),
    when: parent ? undefined : readCondition(read, testableFields(questionnaire.items, ownFields)),
  };
  const hiddenFromJury = hasJury ? readJurySetting(read, base.label, held) : undefined;
  const common = {
    ...base,
    required: read.has('required'),
    ...(hiddenFromJury !== undefined && { hiddenFromJury }),
  };
  const itemOf = (): Item => {
    if (kind === 'question') return readQuestion(read, common, target, held, keys);
    if (kind === 'budget') return readBudget(read, common, held, keys, ownFields);
    return kind === 'rows'
      ? { ...common, kind, columns: held?.kind === 'rows' ? held.columns : [] }
      : { ...base, kind };
  };
  const item = read.result(itemOf());
  if (!item.ok) return item;
  const asked = form.text('after');
  const after = asked === '' && found ? found.after : asked === 'start' ? null : asked;
  return place({ ...questionnaire, lastKey: keys.last }, [item.value], { parent, after });
}
