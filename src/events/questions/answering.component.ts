// An event's questions in a registration form.
import { isDeepStrictEqual } from 'node:util';
import { ask } from '#kit/fields/ask.ts';
import { FormField } from '#kit/fields/form-field.ts';
import type { Visit } from '#kit/http/visit.ts';
import { answerTexts } from '#kit/questionnaire/answers.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { evaluateFilling, type Filling, openFilling } from '#kit/questionnaire/filling.ts';
import { questionnaireField } from '#kit/questionnaire/form-fields.ts';
import { siretFacts } from '#register/public.ts';
import { readAnswers, readQuestions } from './queries.ts';
import { type Answered, type Questions, withNothingRequired } from './rules.ts';

export interface Answering {
  readonly questions: Questions;
  readonly filling: Filling;
  readonly stored: Answered | null;
}

interface Options {
  /** The registration to correct. */
  readonly id?: string | undefined;
  readonly isTeam?: boolean;
}

/** For a form's `load`. */
export async function openAnswering(
  visit: Visit,
  eventId: string,
  { id, isTeam }: Options = {},
): Promise<Answering> {
  const questions = await readQuestions(visit.ctx, eventId);
  const stored = id ? ((await readAnswers(visit.ctx, [id])).get(id) ?? null) : null;
  const asAsked = ({ questionnaire }: Questions): Questionnaire =>
    isTeam ? withNothingRequired(questionnaire) : questionnaire;
  const filling = await openFilling(visit, {
    questionnaire: asAsked(questions),
    lookUp: (siret) => siretFacts(visit, siret),
    ...(stored && {
      stored: answerTexts(stored.questionnaire, stored.answers, visit.lang),
      storedUnder: asAsked(stored),
      isFiled: true,
    }),
  });
  return { questions, filling, stored };
}

/** Gives null if no answer was given or changed, so that correcting a name keeps the answers to questions removed since. */
export function answersField({ questions, filling }: Answering): FormField<Answered | null> {
  if (questions.questionnaire.items.length === 0) return ask.fixed(null);
  const { parts } = questionnaireField(filling);
  return new FormField<Answered | null>({
    ...parts,
    read: async (name, reading) => {
      const answers = await parts.read(name, reading);
      const before = evaluateFilling(filling, filling.saved).answers;
      return isDeepStrictEqual(answers, before) ? null : { ...questions, answers };
    },
    texts: () => filling.saved,
  });
}
