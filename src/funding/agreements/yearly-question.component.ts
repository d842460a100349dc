import type { Lang } from '#kit/base/i18n.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { applicationWords, stepWords } from '../applications/messages.ts';
import { type Application, isFollowed } from '../model/application.rules.ts';

export function yearlyQuestion(lang: Lang): Question {
  return {
    kind: 'day',
    name: 'yearlyReportOn',
    label: applicationWords.yearlyReportOn[lang],
    hint: stepWords.yearlyHint[lang],
    optional: true,
  };
}

/** None for an imported award that is not followed. */
export function yearlyQuestions(application: Application, lang: Lang): Question[] {
  return isFollowed(application) ? [yearlyQuestion(lang)] : [];
}
