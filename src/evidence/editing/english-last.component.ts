import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { entryWords } from '../core/forms.messages.ts';

function inOneLanguage(said: Question, ending: 'Fr' | 'En'): Question {
  return { ...said, kind: said.lines ? 'long' : 'text', name: said.name + ending };
}

function inFrench(question: Question): Question {
  if (question.kind === 'group') return { ...question, questions: question.questions.map(inFrench) };
  return question.kind === 'said' ? inOneLanguage(question, 'Fr') : question;
}

function englishGroup(asked: readonly Question[], lang: Lang): Question {
  const w = inLang(entryWords, lang);
  const questions = asked
    .flatMap((one) => (one.kind === 'group' ? one.questions : [one]))
    .filter((one) => one.kind === 'said')
    .map((one) => ({
      ...inOneLanguage(one, 'En'),
      label: `${w.inEnglish} ${one.label.toLowerCase()}`,
      hint: undefined,
      optional: true,
    }));
  return { kind: 'group', name: 'english', label: w.english, hint: w.englishHint, questions, folded: true };
}

/** Asks each text in French, and gathers the English ones in a folded group at the end. */
export function withEnglishLast<Values>(fields: FormField<Values>): FormField<Values> {
  const questions = (name: string, lang: Lang): Question[] => {
    const asked = fields.parts.questions(name, lang);
    return [...asked.map(inFrench), englishGroup(asked, lang)];
  };
  return fields.askedAs({ parts: { questions } });
}
