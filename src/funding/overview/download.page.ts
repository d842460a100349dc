// A territory's own funding applications, for the download of all its data. It holds only what an applicant may read.

import type { Piece } from '#evidence/public.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import type { ZipEntry } from '#kit/files/zip-stream.ts';
import { jsonText } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { issuedBytes } from '#people/documents/actions.ts';
import { awardDocument, documentsOf } from '../agreements/queries.ts';
import { attachedFiles, draftsOf } from '../applications/drafts.queries.ts';
import { withoutHiddenFiles } from '../applications/filling.component.ts';
import type { Reading } from '../applications/list.component.tsx';
import { ownApplications } from '../applications/queries.ts';
import { requestsOf } from '../exchanges/queries.ts';
import { applicationReceipt } from '../exchanges/receipt.page.ts';
import { type Application, isAward, isImported } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { documentEnd, documentFileNames, markedFileName } from '../model/document.rules.ts';
import { applicantMandates } from '../model/rights.rules.ts';
import { recoveryLetter, recoveryLetters } from '../recoveries/documents.component.ts';

export async function* fundingFiles(visit: Visit): AsyncGenerator<ZipEntry> {
  const { ctx, viewer } = visit;
  const { id } = found(ctx.territory);
  if (!applicantMandates(viewer).some((one) => one.organisationId === id)) return;
  const own = (await ownApplications(actionContextOf(visit))).filter((one) => one.organisationId === id);
  for (const [rank, application] of own.entries()) {
    const pieces = await attachedFiles(ctx, application.id);
    for await (const file of applicationFiles({ visit, application, pieces, reader: 'applicant' }))
      yield { ...file, path: ['financements', `${rank + 1}-${application.call.slug}`, ...file.path] };
  }
  for (const [rank, draft] of (await draftsOf(ctx, [id])).entries()) {
    const folder = ['financements', `brouillon-${rank + 1}`];
    yield { path: [...folder, 'brouillon.json'], content: jsonText(draft.fields) };
    for await (const file of attachments(visit, await attachedFiles(ctx, draft.id)))
      yield { ...file, path: [...folder, ...file.path] };
  }
}

async function* applicationFiles(reading: Reading): AsyncGenerator<ZipEntry> {
  const { visit, application, pieces } = reading;
  const { ctx, lang } = visit;
  const pdfOf = (kind: IssuedKind, record: string): Promise<Uint8Array> =>
    issuedBytes(ctx, kind, { record, lang, format: 'pdf' });
  yield { path: ['demande.json'], content: jsonText(applicantView(application)) };
  const requests = (await requestsOf(ctx, application.id)).map(({ number, reason, state, turns }) => ({
    number,
    reason,
    state,
    messages: turns.map(({ kind, said, due, at }) => ({ kind, said, due, at })),
  }));
  if (requests.length > 0) yield { path: ['echanges.json'], content: jsonText(requests) };
  if (!isImported(application))
    yield { path: ['recepisse.pdf'], content: await pdfOf(applicationReceipt, application.id) };
  const documents = await documentsOf(ctx, application.id);
  for (const [rank, document] of documents.entries()) {
    const name = `${rank + 1}-${documentFileNames[document.kind]}-${document.day}`;
    yield {
      path: [`${markedFileName(name, documentEnd(application, document, documents))}.pdf`],
      content: await pdfOf(awardDocument, document.id),
    };
  }
  for (const { fileName, record } of recoveryLetters(application))
    yield { path: [`${fileName}.pdf`], content: await pdfOf(recoveryLetter, record) };
  yield* attachments(visit, withoutHiddenFiles(application, pieces));
}

async function* attachments({ ctx }: Visit, pieces: readonly Piece[]): AsyncGenerator<ZipEntry> {
  for (const [rank, { filename, sha256 }] of pieces.entries())
    yield { path: ['pieces', `${rank + 1}-${filename}`], content: await ctx.files.get(sha256) };
}

/** Names each field, since an application also holds the manager's valuations, checks and undecided terms. */
function applicantView(application: Application): object {
  const { id, call, filedOn, beneficiary, siret, title, description, instrument } = application;
  const { askedCents, costCents, deMinimisCents, answers, replies, decision, agreedOn, reports } =
    application;
  const request = { askedCents, costCents, deMinimisCents, answers, replies };
  return {
    id,
    call: call.title,
    beneficiary,
    siret,
    title,
    description,
    instrument,
    filedOn,
    request: isImported(application) ? null : request,
    decision: decision && {
      outcome: decision.outcome,
      day: decision.day,
      act: decision.act,
      reasons: decision.reasons,
    },
    withdrawnRefusals: application.withdrawnRefusals,
    terms: isAward(application) ? application.proposal : null,
    totalsCents: isAward(application) ? awardTotals(application) : null,
    agreedOn,
    reports,
  };
}
