import type { Answers } from '#kit/questionnaire/answers.ts';
import { emptyQuestionnaire, type Questionnaire } from '#kit/questionnaire/definition.ts';
import { eventsPath, type TerritoryEvent } from '../core/rules.ts';

export interface Questions {
  readonly version: number;
  readonly questionnaire: Questionnaire;
}

/** A registration's answers, with the questions as they were asked. */
export interface Answered extends Questions {
  readonly answers: Answers;
}

export const noQuestions: Questions = { version: 0, questionnaire: emptyQuestionnaire };

export function questionsPath({ id }: Pick<TerritoryEvent, 'id'>): string {
  return `${eventsPath}/${id}/questionnaire`;
}

/** For the team, who may not know somebody's answers. */
export function withNothingRequired(questionnaire: Questionnaire): Questionnaire {
  const items = questionnaire.items.map((item) => ('required' in item ? { ...item, required: false } : item));
  return { ...questionnaire, items };
}
