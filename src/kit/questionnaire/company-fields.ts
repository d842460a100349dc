// Questions that are tied to a field of the company. The owner reads the company, and proposes what was changed.
import type { Lang } from '../base/i18n.ts';
import { type Answers, answerName, cellAnswer, type Texts } from './answers.ts';
import {
  type AnswerType,
  type CompanyField,
  fieldOf,
  type QuestionItem,
  type Questionnaire,
} from './definition.ts';
import { textFor } from './prefill.ts';

/** What is not known is left out. A date is in standard form. */
export type CompanyTexts = Readonly<Partial<Record<CompanyField, string>>>;

/** The types of answer that can hold each field. */
export const companyFieldTypes: Readonly<Record<CompanyField, readonly AnswerType[]>> = {
  name: ['text'],
  commune: ['text'],
  website: ['link', 'text'],
  active_from: ['date', 'day'],
  summary_fr: ['long'],
  summary_en: ['long'],
};

function tiedQuestions({ items }: Questionnaire): [CompanyField, QuestionItem][] {
  return items.flatMap((item): [CompanyField, QuestionItem][] =>
    item.kind === 'question' && item.companyField ? [[item.companyField, item]] : [],
  );
}

/** By field name, what the company's page answers. */
export function tiedTexts(questionnaire: Questionnaire, company: CompanyTexts, lang: Lang): Texts {
  return Object.fromEntries(
    tiedQuestions(questionnaire).flatMap(([field, item]) => {
      const text = textFor(fieldOf(item), company[field], lang);
      return text === '' ? [] : [[answerName(item.key), text]];
    }),
  );
}

/** The answers to the tied questions. A blank or hidden one says nothing of the company. */
export function tiedAnswers(questionnaire: Questionnaire, answers: Answers): CompanyTexts {
  return Object.fromEntries(
    tiedQuestions(questionnaire).flatMap(([field, item]) => {
      const answer = cellAnswer(answers, item.key);
      return typeof answer === 'string' ? [[field, answer]] : [];
    }),
  );
}
