import type { Lang } from '#kit/base/i18n.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Cause } from './failures.queries.ts';
import { failureWords, mailWords } from './messages.ts';

/** Asks which failed messages to send again, by their cause. */
export function causesQuestion(causes: readonly Cause[], lang: Lang): Question {
  return {
    kind: 'ticks',
    name: 'cause',
    label: mailWords.toResend[lang],
    choices: causes.map((cause) => causeChoice(cause, lang)),
  };
}

export function causeChoice({ key, failure, code, count }: Cause, lang: Lang): Choice {
  return {
    value: key,
    label: `${mailWords.count[lang](count)} — ${failureWords[failure][lang]}${code && ` (${code})`}`,
  };
}
