import type { Lang } from '#kit/base/i18n.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { applicationWords, stepWords } from '../applications/messages.ts';
import { type Application, isImported } from '../model/application.rules.ts';

/** None for an imported award, which has no deadlines. */
export function yearlyQuestions(application: Application, lang: Lang): Question[] {
  return isImported(application)
    ? []
    : [
        {
          kind: 'day',
          name: 'yearlyReportOn',
          label: applicationWords.yearlyReportOn[lang],
          hint: stepWords.yearlyHint[lang],
          optional: true,
        },
      ];
}
