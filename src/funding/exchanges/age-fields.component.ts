import type { Lang } from '#kit/base/i18n.ts';
import { FormField } from '#kit/fields/form-field.ts';
import { ageQuestions, testsAgeOf } from '#kit/questionnaire/age.ts';
import { type Answers, answerName, answerTexts, type Texts, textsOf } from '#kit/questionnaire/answers.ts';
import { type Evaluation, evaluate } from '#kit/questionnaire/evaluate.ts';
import { statementValues } from '../applications/forms.rules.ts';
import { ownFieldsOf } from '../calls/own-fields.messages.ts';
import { type Application, storedStatements } from '../model/application.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';

/** Asks a founder's new company for the dates that the call's age limits test, and gives all the application's answers. */
export function ageFields(application: Application, today: string, lang: Lang): FormField<Answers> {
  const { call, replies, filedOn } = application;
  const questionnaire = questionnaireOf(call.rules);
  const filed = {
    ...statementValues(storedStatements(application)),
    ...answerTexts(questionnaire, replies, lang),
  };
  const evaluated = (typed: Texts): Evaluation =>
    evaluate(
      questionnaire,
      { ...filed, ...typed },
      { lang, ownFields: ownFieldsOf(call.rules), filedOn, today },
    );
  const { shown } = evaluated({});
  const dates = ageQuestions(questionnaire)
    .filter(({ key }) => shown.has(key))
    .map(({ key, label }) => ({ key, name: answerName(key), label: label[lang] }));
  const dateTexts = (text: (name: string) => string): Texts =>
    Object.fromEntries(dates.map(({ name }) => [name, text(name)]));
  return new FormField<Answers>({
    questions: () => dates.map(({ name, label }) => ({ kind: 'day', name, label })),
    read: (_, reading) => {
      const typed = textsOf(reading.form);
      const { answers, faults, brokenRules } = evaluated(dateTexts((name) => typed[name] ?? ''));
      for (const { key, name } of dates) {
        const fault = faults.find(({ field }) => field === name);
        const broken = brokenRules.find((rule) => testsAgeOf(rule, key));
        if (fault) reading.fault(name, fault.code, { sentence: fault.sentence });
        else if (broken) reading.fault(name, 'INELIGIBLE', { sentence: broken.message[lang] });
      }
      const given = Object.entries(answers).filter(([key]) => dates.some((one) => one.key === key));
      return { ...replies, ...Object.fromEntries(given) };
    },
    texts: (_, answers) => {
      const texts = answerTexts(questionnaire, answers, lang);
      return dateTexts((name) => texts[name] ?? '');
    },
    faultField: () => null,
  });
}
