import type { VNode } from 'preact';
import type { CallKind } from '#jury/public.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { juryAnswers, juryQuestionnaire } from '#kit/questionnaire/reading/for-jury.ts';
import { Replies } from '../applications/filing.component.tsx';
import { juryCallOf } from '../applications/jury.queries.ts';
import { applicationsById } from '../applications/queries.ts';
import { RequestFacts } from '../awards/summary.component.tsx';
import { publishedCalls } from '../ledger/envelopes.queries.ts';
import type { Application } from '../model/application.rules.ts';
import { juryKind } from '../model/paths.rules.ts';
import { questionnaireOf, questionnaireVersions } from '../model/questionnaire.rules.ts';
import { filedDocument, filedDocuments } from './files.component.ts';

export function juryQuestions({ call }: Application): Questionnaire {
  return juryQuestionnaire(questionnaireOf(call.rules), questionnaireVersions(call));
}

/** An application as a juror or a committee member reads it: what was submitted, without contacts or bank details. */
export async function filedApplication(
  visit: Visit,
  application: Application,
  filePath: (pieceId: string) => string,
): Promise<VNode> {
  const pieces = await filedDocuments(visit.ctx, application);
  const reading = { visit, application, pieces, filePath, reader: 'overseer' } as const;
  const questionnaire = juryQuestions(application);
  const answers = juryAnswers(questionnaire, application.replies);
  return (
    <>
      <RequestFacts {...reading} />
      <Replies {...reading} shown={{ questionnaire, answers }} />
    </>
  );
}

/** Grant calls, for the jury. */
export const assessedCalls: Omit<CallKind, 'mailShortlisted' | 'countApplicants'> = {
  key: juryKind,
  calls: async (ctx) => (await publishedCalls(ctx)).map((call) => juryCallOf(call, ctx.now())),
  show: async (visit, id, filePath) =>
    filedApplication(visit, found((await applicationsById(visit.ctx, [id]))[0]), filePath),
  file: async (ctx, id, pieceId) =>
    filedDocument(ctx, found((await applicationsById(ctx, [id]))[0]), pieceId),
};
