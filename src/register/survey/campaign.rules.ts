import type { Result } from '#kit/base/result.ts';
import { tidyValue } from '#kit/base/text.ts';
import { type FieldRefusal, FormReader, rowsMax } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { OwnColumn } from '../fields/field.rules.ts';
import { choiceNameMax, choicesMax, typedChoices, withChoices } from '../fields/names.rules.ts';
import { fieldTypes } from '../model/shipped-fields.rules.ts';
import {
  keepsAnswers,
  type QuestionRow,
  questionnaireOfRows,
  rowItem,
  valueKey,
} from './own-questions.rules.ts';
import type { Campaign, ColumnLink } from './questions.rules.ts';

type Code = 'DAY_PAST' | 'CHOICES_INVALID' | 'COLUMN_TWICE' | 'HAS_ANSWERS';
export type CampaignFault = Objection<Code | FieldRefusal>;

export const surveysPath = '/territoire/enquetes';

export function campaignPath({ id }: Pick<Campaign, 'id'>, page: string): string {
  return `${surveysPath}/${id}/${page}`;
}

interface Context {
  readonly id: string;
  readonly today: string;
  readonly columns: readonly OwnColumn[];
  readonly stored: Campaign | null;
  /** The survey whose questions a new one starts with. */
  readonly copied: Campaign | undefined;
  /** Stored answers must keep their meaning: the year, each question's type and its choices then stay. */
  readonly hasAnswers: boolean;
}

export function readCampaign(form: Form, context: Context): Result<Campaign, CampaignFault> {
  const { id, today, stored } = context;
  const read = new FormReader<Code>(form);
  const year = read.count('year', 2000, Number(today.slice(0, 4)));
  const closesOn = read.day('closesOn');
  if (stored === null && closesOn < today) read.object('closesOn', 'DAY_PAST');
  const questions: (QuestionRow & ColumnLink)[] = [];
  for (const prefix of read.rows('question')) {
    const question = readQuestion(read, prefix, context);
    if (question.column !== null && questions.some((one) => one.column === question.column))
      read.object(`${prefix}column`, 'COLUMN_TWICE');
    questions.push(question);
  }
  const held = stored ?? startingQuestions(context.copied, year);
  // Blank rows count: that is how a program removes its questions.
  const hasRows = Object.keys(form.values).some((name) => /^question-\d+-/.test(name));
  const own = hasRows
    ? withRows(held, questions)
    : { questionnaire: held.questionnaire, questions: held.questions };
  if (
    stored &&
    context.hasAnswers &&
    (stored.year !== year || !keepsAnswers(stored.questionnaire, own.questionnaire))
  )
    read.object(null, 'HAS_ANSWERS');
  const title = tidyValue(read.text('title', 150));
  const translation = (name: 'titleEn' | 'messageEn', lengthMax: number): string | null => {
    if (!(name in form.values)) return stored?.[name] ?? null;
    if (!read.has(name)) return null;
    return name === 'messageEn' ? read.markdown(name, lengthMax) : read.text(name, lengthMax);
  };
  const english = {
    titleEn: tidyValue(translation('titleEn', 150) ?? '') || null,
    messageEn: translation('messageEn', 5000),
  };
  return read.result({
    id,
    year,
    title,
    ...english,
    message: read.markdown('message', 5000),
    closesOn,
    ...own,
  });
}

type Asked = Pick<Campaign, 'questionnaire' | 'questions'>;

function startingQuestions(copied: Campaign | undefined, year: number): Asked {
  if (!copied) return { questionnaire: questionnaireOfRows([]), questions: [] };
  const inYear = (text: string): string => text.replaceAll(String(copied.year), String(year));
  const { items, rules, lastKey } = copied.questionnaire;
  const moved = items.map((one) => ({
    ...one,
    label: { fr: inYear(one.label.fr), en: inYear(one.label.en) },
  }));
  return { questionnaire: { items: moved, rules, lastKey }, questions: copied.questions };
}

/** The form no longer shows rows of questions, but programs may send them. They replace the questions that came from rows. */
function withRows({ questionnaire, questions }: Asked, rows: readonly (QuestionRow & ColumnLink)[]): Asked {
  const others = questionnaire.items.filter((one) => Number(one.key) > rowsMax);
  return {
    questionnaire: { ...questionnaire, items: [...rows.map(rowItem), ...others] },
    questions: [...rows, ...questions.filter(({ key }) => others.some((one) => valueKey(one) === key))],
  };
}

function readQuestion(
  read: FormReader<Code>,
  prefix: string,
  { columns, stored, hasAnswers }: Context,
): QuestionRow & ColumnLink {
  const key = `question_${prefix.split('-')[1]}`;
  const label = read.text(`${prefix}label`, 200);
  const columnKeys = columns.map((one) => one.key);
  const chosen = read.has(`${prefix}column`) ? read.choice(`${prefix}column`, columnKeys) : null;
  const column = columns.find((one) => one.key === chosen);
  const type = column?.type ?? read.choice(`${prefix}type`, fieldTypes);
  const question = { key, label, type, column: column?.key ?? null };
  if (type !== 'choice' && type !== 'choices') return { ...question, choices: [] };
  const names = column
    ? column.choices.filter((one) => !one.removed).map((one) => one.name)
    : typedChoices(read.text(`${prefix}choices`, 20_000));
  const answered = stored?.questionnaire.items.find((one) => hasAnswers && valueKey(one) === key);
  const held = (answered?.kind === 'question' && answered.choices) || [];
  const choices = withChoices(
    held.map((one) => ({ code: one.key, name: one.label.fr, removed: false })),
    names,
  );
  if (
    choices.length === 0 ||
    choices.length > choicesMax ||
    choices.some((one) => one.name.length > choiceNameMax)
  )
    read.object(`${prefix}choices`, 'CHOICES_INVALID');
  return { ...question, choices };
}

/** What the campaign's form holds for it. */
export function campaignValues({
  year,
  title,
  message,
  closesOn,
  titleEn,
  messageEn,
}: Campaign): Record<string, string> {
  return { year: String(year), title, message, closesOn, titleEn: titleEn ?? '', messageEn: messageEn ?? '' };
}

/** The `wanted` year if it has begun and has no survey; otherwise the latest such year. */
export function freeYear(wanted: number, thisYear: number, campaigns: readonly Campaign[]): number {
  const isFree = (year: number): boolean => year <= thisYear && !campaigns.some((one) => one.year === year);
  if (isFree(wanted)) return wanted;
  let year = thisYear;
  while (!isFree(year)) year -= 1;
  return year;
}
