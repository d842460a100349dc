import { sql } from 'kysely';
import type { Upload } from '#intake/public.ts';
import { attachDocuments, storeFiles, withdrawDocuments } from '#intake/writes.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { isFile } from '#kit/questionnaire/definition.ts';
import { filedFiles, filesIn, slotOf } from '#kit/questionnaire/files.ts';
import type { Done } from '../calls/actions.ts';
import { isInPlay } from '../calls/application.rules.ts';
import { applicationSubject, questionsOf } from '../calls/call.rules.ts';
import { ownFields } from '../calls/messages.ts';
import { applicationEvent, changeApplication, type Held, noteCorrection } from './actions.ts';
import { filesOf, requestsOf } from './queries.ts';
import { filedOf, whyNotFiled } from './rules.ts';

/** Files change on the same terms as answers. */
async function whyFrozen(
  tx: Tx,
  { ctx }: ActionContext,
  { call, application }: Held,
): Promise<string | null> {
  const { id, state, organisationId } = application;
  const asked = await requestsOf({ db: readOnly(tx) }, id);
  return whyNotFiled(call, { state, isByTeam: organisationId === null }, asked, ctx.now());
}

export async function attachFiles(hand: ActionContext, seen: Held, sent: Submitted<Upload>): Done {
  await storeFiles(hand.ctx, sent.values.files);
  // `sent.key` covers the form's texts alone, and the same form may be sent again with another file.
  return changeApplication(hand, 'author', seen, `${sent.once}/${sent.content}`, async (tx, held) => {
    const code = await whyFrozen(tx, hand, held);
    if (code) return refuse({ field: null, code });
    await attachDocuments(tx, hand, applicationSubject(held.application.id), sent.values);
    await noteCorrection(tx, hand, await requestsOf({ db: readOnly(tx) }, held.application.id));
    return ok([applicationEvent(held.application, 'file_added')]);
  });
}

/** A filed application keeps a file for each required question: its replacement is attached first. */
export function removeFile(hand: ActionContext, seen: Held, id: string, key: string): Done {
  return changeApplication(hand, 'author', seen, key, async (tx, held) => {
    const { call, application } = held;
    const code = application.state === 'draft' ? null : await whyFrozen(tx, hand, held);
    if (code) return refuse({ field: null, code });
    const files = await filesOf({ db: readOnly(tx) }, application);
    const required = questionsOf(call, application.version).items.filter(
      (one) => isFile(one) && one.required,
    );
    const filed = filedFiles(filedOf(call, application), ownFields, files);
    const isLast = required
      .map((one) => filesIn(filed, slotOf(one.key)))
      .some((own) => own.length === 1 && own[0]?.id === id);
    if (isLast && isInPlay(application)) return refuse({ field: null, code: 'LAST_FILE' });
    const count = await withdrawDocuments(tx, hand, applicationSubject(application.id), id);
    return count > 0
      ? ok([applicationEvent(application, 'file_removed')])
      : refuse({ field: null, code: 'ALREADY_DONE' });
  });
}

export function deleteDraft(hand: ActionContext, seen: Held, key: string): Done {
  return changeApplication(hand, 'author', seen, key, async (tx, { application }) => {
    if (application.state !== 'draft') return refuse({ field: null, code: 'ALREADY_FILED' });
    await withdrawDocuments(tx, hand, applicationSubject(application.id), null);
    await sql`delete from outreach.application where id = ${application.id}`.execute(tx);
    return ok([applicationEvent(application, 'draft_deleted')]);
  });
}
