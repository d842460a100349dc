// An import mails nobody unless its author asks.
import type { Lang, Said } from '../base/i18n.ts';
import type { Form } from '../http/form.ts';
import { choicesOf, type Question } from './questions.tsx';

const answers = { fr: { no: 'Non', yes: 'Oui' }, en: { no: 'No', yes: 'Yes' } } as const;

export function notifyQuestion(label: Said, lang: Lang): Question {
  return {
    kind: 'choice',
    name: 'notify',
    label: label[lang],
    prompt: false,
    choices: choicesOf(answers[lang]),
  };
}

export function notifies(form: Form): boolean {
  return form.text('notify') === 'yes';
}
