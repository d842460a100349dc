// Questions that are tied to a field of the company. The owner reads the company, and proposes what was changed.
import type { Lang } from '../base/i18n.ts';
import { formValue } from '../fields/form.ts';
import { type Answers, answerName, cellAnswer, type Texts } from './answers.ts';
import {
  type AnswerType,
  type CompanyFigure,
  fieldOf,
  isCompanyFigure,
  type QuestionItem,
  type Questionnaire,
  type TiedField,
} from './definition.ts';
import { textFor } from './prefill.ts';

type CompanyKey = Exclude<TiedField, CompanyFigure> | `${CompanyFigure} ${number}`;

/** What is not known is left out. A date is in standard form, and a turnover in cents. */
export type CompanyTexts = Readonly<Partial<Record<CompanyKey, string>>>;

/** The types of answer that can hold each field. */
export const companyFieldTypes: Readonly<Record<TiedField, readonly AnswerType[]>> = {
  name: ['text'],
  commune: ['text'],
  website: ['link', 'text'],
  active_from: ['date', 'day'],
  summary_fr: ['long'],
  summary_en: ['long'],
  domains: ['choice'],
  logo: ['file'],
  headcount: ['integer'],
  turnover: ['amount'],
  current_headcount: ['integer'],
  representative: ['text', 'long'],
};

export interface YearFigure {
  readonly type: CompanyFigure;
  readonly year: number;
}

export function figureKey({ type, year }: YearFigure): CompanyKey {
  return `${type} ${year}`;
}

/** The figures among these texts. */
export function figuresIn(texts: CompanyTexts): (YearFigure & { readonly value: bigint })[] {
  return Object.entries(texts).flatMap(([key, text]) => {
    const [type, year] = key.split(' ');
    return isCompanyFigure(type) && text ? [{ type, year: Number(year), value: BigInt(text) }] : [];
  });
}

/** The current headcount is this year's, or else last year's. */
export function withCurrentHeadcount(texts: CompanyTexts, year: number): CompanyTexts {
  const latest = texts[`headcount ${year}`] ?? texts[`headcount ${year - 1}`];
  return latest === undefined ? texts : { ...texts, current_headcount: latest };
}

/** A current headcount that was typed or changed is this year's. */
export function withDatedHeadcount(answers: CompanyTexts, held: CompanyTexts, year: number): CompanyTexts {
  const { current_headcount: typed } = answers;
  return typed && typed !== held.current_headcount ? { [`headcount ${year}`]: typed, ...answers } : answers;
}

function tiedQuestions({ items }: Questionnaire): [CompanyKey, QuestionItem][] {
  return items.flatMap((item): [CompanyKey, QuestionItem][] => {
    if (item.kind !== 'question' || !item.companyField || item.type === 'file') return [];
    const { companyField: type, companyYear: year } = item;
    if (!isCompanyFigure(type)) return [[type, item]];
    return year !== undefined && companyFieldTypes[type].includes(item.type)
      ? [[figureKey({ type, year }), item]]
      : [];
  });
}

/** By field name, what the company's page answers. A lone question about its pitch gets the one in the reader's language. */
export function tiedTexts(questionnaire: Questionnaire, company: CompanyTexts, lang: Lang): Texts {
  const asksBoth = tiedQuestions(questionnaire).some(([key]) => key === 'summary_en');
  const pitch = (!asksBoth && lang === 'en' && company.summary_en) || company.summary_fr;
  return Object.fromEntries(
    tiedQuestions(questionnaire).flatMap(([key, item]) => {
      const [field, held] = [fieldOf(item), (key === 'summary_fr' ? pitch : company[key]) ?? null];
      const text = isCompanyFigure(item.companyField)
        ? formValue(field, held, lang)
        : textFor(field, held, lang);
      return text === '' ? [] : [[answerName(item.key), text]];
    }),
  );
}

/** The answers to the tied questions. A choice gives its French name. A blank or hidden one says nothing of the company. */
export function tiedAnswers(questionnaire: Questionnaire, answers: Answers): CompanyTexts {
  return Object.fromEntries(
    tiedQuestions(questionnaire).flatMap(([key, item]) => {
      const answer = cellAnswer(answers, item.key);
      const chosen = item.choices?.find((one) => one.key === answer);
      return typeof answer === 'string' ? [[key, chosen?.label.fr ?? answer]] : [];
    }),
  );
}
