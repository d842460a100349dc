import type { Filed } from '#kit/questionnaire/files.ts';
import { type Request, storedStatements } from '../model/application.rules.ts';
import type { Call } from '../model/call.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { statementValues } from './forms.rules.ts';

/** What decides which file questions a request shows. */
export function filedRequest({ rules }: Call, request: Request): Filed {
  return {
    questionnaire: questionnaireOf(rules),
    answers: request.replies,
    ownTexts: statementValues(storedStatements(request)),
  };
}
