import type { VNode } from 'preact';
import { pieceStream } from '#evidence/public.ts';
import type { CallKind } from '#jury/public.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Replies } from '../applications/filing.component.tsx';
import { juryCallOf } from '../applications/jury.queries.ts';
import { applicationsById } from '../applications/queries.ts';
import { RequestFacts } from '../awards/summary.component.tsx';
import { filedDocuments, juryView } from '../committee/files.component.ts';
import { publishedCalls } from '../ledger/envelopes.queries.ts';
import type { Application } from '../model/application.rules.ts';
import { juryKind } from '../model/paths.rules.ts';

/** An application as a juror or a committee member reads it: what was submitted, without contacts or bank details. */
export async function filedApplication(
  visit: Visit,
  application: Application,
  filePath: (pieceId: string) => string,
): Promise<VNode> {
  const pieces = await filedDocuments(visit.ctx, application);
  const reading = { visit, application, pieces, filePath, reader: 'overseer' } as const;
  return (
    <>
      <RequestFacts {...reading} />
      <Replies {...reading} shown={juryView(application)} />
    </>
  );
}

/** Grant calls, for the jury. */
export const assessedCalls: Omit<CallKind, 'mailShortlisted' | 'countApplicants'> = {
  key: juryKind,
  calls: async (ctx) => (await publishedCalls(ctx)).map((call) => juryCallOf(call, ctx.now())),
  show: async (visit, id, filePath) =>
    filedApplication(visit, found((await applicationsById(visit.ctx, [id]))[0]), filePath),
  file: async (ctx, id, pieceId) => {
    const documents = await filedDocuments(ctx, found((await applicationsById(ctx, [id]))[0]));
    const piece = documents.find((one) => one.id === pieceId);
    return piece ? pieceStream(ctx, piece) : null;
  },
};
