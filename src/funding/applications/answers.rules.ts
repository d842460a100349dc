import type { AnswerSource } from '#kit/questionnaire/reading/columns.ts';
import type { Application } from '../model/application.rules.ts';
import type { Call } from '../model/call.rules.ts';
import { questionnaireVersions } from '../model/questionnaire.rules.ts';

/** The answers to one call, for columns, sheets and merge fields. */
export function answerSource(call: Call): AnswerSource<Application> {
  const versions = questionnaireVersions(call);
  return {
    versions,
    idPrefix: `reponse-${call.slug}`,
    of: ({ call: { id, version }, replies }) => {
      const questionnaire = id === call.id && versions[version - 1];
      return questionnaire ? { questionnaire, answers: replies } : null;
    },
  };
}
