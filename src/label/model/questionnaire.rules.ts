// The typed questions of a call, in a draft and in a deposit.
import type { Lang } from '#kit/base/i18n.ts';
import type { Answers, Texts } from '#kit/questionnaire/answers.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { type Evaluation, evaluate } from '#kit/questionnaire/evaluate.ts';
import { followVersion } from '#kit/questionnaire/versions.ts';

export const questionnairePath = '/dossier/questionnaire';

/** As it is stored. */
export interface TypedAnswers {
  readonly under: Questionnaire;
  readonly texts: Texts;
  readonly lang: Lang;
}

export interface DraftQuestionnaire {
  /** The version of the call that asks it. */
  readonly version: number;
  readonly asked: Questionnaire;
  readonly typed: TypedAnswers | null;
  /** The day of its first deposit, or else today. Ages are counted on it. */
  readonly filedOn: string;
}

/** A deposit holds its questions, so that it reads the same after any erratum. */
export interface FiledQuestionnaire {
  readonly version: number;
  readonly asked: Questionnaire;
  readonly answers: Answers;
}

export function evaluateDraft({ asked, typed, filedOn }: DraftQuestionnaire): Evaluation {
  const lang = typed?.lang ?? 'fr';
  return evaluate(asked, typed ? followVersion(typed.under, asked, typed.texts, lang) : {}, {
    lang,
    filedOn,
  });
}

export function filedQuestionnaire(draft: DraftQuestionnaire): FiledQuestionnaire {
  return { version: draft.version, asked: draft.asked, answers: evaluateDraft(draft).answers };
}
