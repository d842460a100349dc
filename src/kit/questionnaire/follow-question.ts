// Asks whether what was given for an item goes to the one that replaces it.
import type { Lang, Said } from '../base/i18n.ts';
import { sha256 } from '../base/ids.ts';
import type { Revision } from '../forms/declare-form.tsx';
import type { Question } from '../forms/questions.tsx';
import { type Form, formOf } from '../http/form.ts';

export interface Rewording {
  /** Of the item that is replaced. */
  readonly id: string;
  readonly was: string;
  readonly now: string;
}

export const followWords = {
  question: {
    fr: (was: string, now: string) => `« ${now} » remplace « ${was} ». Faut-il reprendre son contenu ?`,
    en: (was: string, now: string) => `“${now}” replaces “${was}”. Should its content be carried over?`,
  },
  no: { fr: 'Non, c’est une autre demande', en: 'No, it asks for something else' },
  yes: { fr: 'Oui, c’est la même demande, reformulée', en: 'Yes, it asks for the same thing in other words' },
} as const;

export const followRefusals = {
  FOLLOW_UNANSWERED: {
    fr: 'Indiquez s’il faut reprendre le contenu de « {text} », puis enregistrez de nouveau.',
    en: 'Choose whether to carry over the content of “{text}”, then save again.',
  },
} as const;

/** An answer holds for one wording, so another wording is asked about again. */
export function followField({ id, now }: Rewording): string {
  return `follows-${sha256(`${id} ${now}`).slice(0, 10)}`;
}

export function followQuestion(rewording: Rewording, hint: Said, lang: Lang): Question {
  return {
    kind: 'radio',
    name: followField(rewording),
    label: followWords.question[lang](rewording.was, rewording.now),
    hint: hint[lang],
    choices: (['no', 'yes'] as const).map((value) => ({ value, label: followWords[value][lang] })),
  };
}

/** Null without an answer. */
export function followAnswer(form: Form, rewording: Rewording): boolean | null {
  const answer = form.text(followField(rewording));
  return answer === 'yes' || answer === 'no' ? answer === 'yes' : null;
}

/** For `revise`: a form that comes back shows « no ». Read the answers in the form as it was posted. */
export function withProposedAnswers(form: Form, rewordings: readonly Rewording[]): Revision | null {
  if (rewordings.length === 0) return null;
  const texts = new URLSearchParams();
  for (const name of Object.keys(form.values)) for (const text of form.all(name)) texts.append(name, text);
  for (const name of rewordings.map(followField)) if (!(name in form.values)) texts.append(name, 'no');
  return { form: formOf(texts, form.lang), isRedrawn: false };
}

export interface FollowRefusal {
  readonly field: string;
  readonly code: 'FOLLOW_UNANSWERED';
  readonly text: string;
}

export function unansweredFollows(form: Form, rewordings: readonly Rewording[]): FollowRefusal[] {
  return rewordings
    .filter((one) => followAnswer(form, one) === null)
    .map((one) => ({ field: followField(one), code: 'FOLLOW_UNANSWERED', text: one.was }));
}
