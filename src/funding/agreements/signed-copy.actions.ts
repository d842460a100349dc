import { buffer } from 'node:stream/consumers';
import { ok, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { issuedChecksums } from '#people/documents/actions.ts';
import type { News } from '../applications/notify.actions.ts';
import {
  type StepAction,
  type StepResult,
  type StepScene,
  stepAction,
} from '../applications/step.actions.ts';
import { mailWords } from '../core/mail.messages.ts';
import { fileFacts, mailFact } from '../core/mail-facts.messages.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import type { Application } from '../model/application.rules.ts';
import { advancePostings, tranchesNow } from '../model/application-state.rules.ts';
import { type CopyReview, copySlot, copyVersion } from '../model/signed-copy.rules.ts';
import { awardDocument, documentsOf } from './queries.ts';

type Fault = Objection<FundingRefusal>;

/** The hashes of the PDFs that Totem offered for signature, one at a time. */
type UnsignedPdfs = (hand: ActionContext, application: Application) => AsyncIterable<string>;

export async function* issuedPdfs({ ctx }: ActionContext, application: Application): AsyncGenerator<string> {
  for (const { id } of await documentsOf(ctx, application.id))
    yield* await issuedChecksums(ctx, awardDocument, { record: id, format: 'pdf' });
}

/** No legible picture of a page is smaller. */
const pictureBytesMin = 2000;

/** Why one of these files cannot be a signed agreement or amendment. Whether it is signed is for the manager to see. */
async function copyFault(
  files: readonly IncomingFile[],
  unsigned: () => AsyncIterable<string>,
): Promise<Fault | null> {
  for (const file of files) {
    const code = await fileFault(file, unsigned);
    if (code) return { field: 'files', code, text: file.name };
  }
  return null;
}

/** Every PDF has objects, and ends by saying where their table is (ISO 32000-1, 7.5.5). */
export function isDamagedPdf(bytes: Buffer): boolean {
  return !['endobj', 'startxref', '%%EOF'].every((mark) => bytes.includes(mark));
}

async function fileFault(
  file: IncomingFile,
  unsigned: () => AsyncIterable<string>,
): Promise<FundingRefusal | null> {
  if (file.type === 'png' || file.type === 'jpeg')
    return file.size < pictureBytesMin ? 'COPY_TOO_SMALL' : null;
  if (file.type !== 'pdf') return 'COPY_WRONG_TYPE';
  const bytes = await buffer(await file.open());
  if (isDamagedPdf(bytes)) return 'COPY_DAMAGED';
  // Only a file from Totem's own PDF compiler can be a document as it was downloaded, so others need no drawing.
  if (!bytes.includes('Typst')) return null;
  for await (const hash of unsigned()) if (hash === file.sha256) return 'COPY_UNSIGNED';
  return null;
}

/** A step that takes a signed copy. Its files are read before the envelope is locked. */
export function stepWithCopy(
  step: 'agree' | 'sendCopy' | 'recordCopy' | 'approveAmendment',
  work: (scene: StepScene, fault: Fault | null) => Promise<StepResult>,
  unsigned: UnsignedPdfs = issuedPdfs,
): StepAction {
  return async (hand, seen, sent) => {
    const fault = await copyFault(sent.files, () => unsigned(hand, seen));
    return stepAction(step, (scene) => work(scene, fault))(hand, seen, sent);
  };
}

/** Gives a copy that is missing, or replaces one that was rejected or still waits for its review. */
function copyStep(step: 'sendCopy' | 'recordCopy', event: string, news: News): StepAction {
  return stepWithCopy(step, async ({ application, files, row }, fault) => {
    if (fault) return refuse(fault);
    if (files.length === 0) return refuse({ field: 'files', code: 'COPY_REQUIRED' });
    const number = application.signedCopies.length + 1;
    return ok({
      event,
      rows: { signed_copy: [{ ...row, number }] },
      slot: copySlot(number),
      news: { ...news, facts: fileFacts(files) },
    });
  });
}

export const sendCopy = copyStep('sendCopy', 'signed_copy.sent', {
  to: ['manager'],
  subject: 'copySent',
  says: mailWords.copySent,
});

/** For a copy that reached the manager on paper or by e-mail. It is reviewed like any other. */
export const recordCopy = copyStep('recordCopy', 'signed_copy.recorded', {
  to: ['applicant'],
  subject: 'copyRecorded',
  says: mailWords.copyRecorded,
});

function review(
  { application, form, row }: StepScene,
  read: FormReader<FundingRefusal>,
  outcome: CopyReview['outcome'],
): StepResult {
  const { signedCopies } = application;
  if (form.text('seen') !== copyVersion(signedCopies)) read.object(null, 'CHANGED_MEANWHILE');
  const reasons = outcome === 'accepted' ? null : read.text('reasons', 2000);
  const rank = (signedCopies.at(-1)?.reviews.length ?? 0) + 1;
  const subject = ({ accepted: 'copyAccepted', rejected: 'copyRejected', reopened: 'copyReopened' } as const)[
    outcome
  ];
  const postings = outcome === 'accepted' ? advancePostings(application) : [];
  const facts = postings.map((one) => mailFact('advance', { amount: one.cents }));
  return read.result({
    event: outcome === 'reopened' ? 'signed_copy.reopened' : 'signed_copy.reviewed',
    rows: { signed_copy_review: [{ ...row, number: signedCopies.length, rank, outcome, reasons }] },
    postings,
    news: { to: ['applicant'], subject, says: mailWords[subject], text: reasons ?? '', facts },
  });
}

export const reviewCopy = stepAction('reviewCopy', async (scene) => {
  const read = new FormReader<FundingRefusal>(scene.form);
  const outcome = read.choice('outcome', ['accepted', 'rejected']);
  return review(scene, read, read.sound('outcome') ? outcome : 'accepted');
});

/** Withdraws a mistaken review. An order in progress must be cancelled first, so that none is paid on a copy that waits. */
export const reopenCopy = stepAction('reopenCopy', async (scene) => {
  const read = new FormReader<FundingRefusal>(scene.form);
  if (tranchesNow(scene.application).some((one) => one.balances.ordered > 0n))
    read.object(null, 'COPY_ORDERED');
  return review(scene, read, 'reopened');
});
