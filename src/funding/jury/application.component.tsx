import type { VNode } from 'preact';
import type { CallKind } from '#jury/public.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Answers } from '#kit/questionnaire/answers.ts';
import { Replies } from '../applications/filing.component.tsx';
import { juryCallOf } from '../applications/jury.queries.ts';
import { applicationsById } from '../applications/queries.ts';
import { RequestFacts } from '../awards/summary.component.tsx';
import { publishedCalls } from '../ledger/envelopes.queries.ts';
import type { Application } from '../model/application.rules.ts';
import { juryKind } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { filedDocument, filedDocuments } from './queries.ts';
import { namesBankDetails } from './rules.ts';

export function withoutBankDetails({ call }: Application, replies: Answers): Answers {
  const bankKeys = questionnaireOf(call.rules)
    .items.filter(({ label }) => namesBankDetails(label.fr, label.en))
    .map((one) => one.key);
  return Object.fromEntries(Object.entries(replies).filter(([key]) => !bankKeys.includes(key)));
}

/** An application as a juror or a committee member reads it: what was submitted, without contacts or bank details. */
export async function filedApplication(
  visit: Visit,
  application: Application,
  filePath: (pieceId: string) => string,
): Promise<VNode> {
  const replies = withoutBankDetails(application, application.replies);
  const pieces = await filedDocuments(visit.ctx, application);
  const reading = {
    visit,
    application: { ...application, replies },
    pieces,
    filePath,
    reader: 'overseer',
  } as const;
  return (
    <>
      <RequestFacts {...reading} />
      <Replies {...reading} />
    </>
  );
}

/** Grant calls, for the jury. */
export const assessedCalls: CallKind = {
  key: juryKind,
  calls: async (ctx) => (await publishedCalls(ctx)).map((call) => juryCallOf(call, ctx.now())),
  show: async (visit, id, filePath) =>
    filedApplication(visit, found((await applicationsById(visit.ctx, [id]))[0]), filePath),
  file: async (ctx, id, pieceId) =>
    filedDocument(ctx, found((await applicationsById(ctx, [id]))[0]), pieceId),
};
