import { sql } from 'kysely';
import { withdrawPiece } from '#evidence/writes.ts';
import { attachFiles, storeFiles } from '#intake/writes.ts';
import { keyWithContent, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { may } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import type { FundingAnswer, FundingRefusal } from '../core/refusals.messages.ts';
import { recordAct } from '../ledger/record.actions.ts';
import { type Call, callState } from '../model/call.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { documentSlots } from '../model/questionnaire.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { attachedFiles, type Draft } from './drafts.queries.ts';

const filesMax = 40;

/** Creates or replaces the organisation's draft on a call, and answers its id. */
export async function storeDraft(tx: Tx, draft: Omit<Draft, 'id' | 'savedAt'>, at: Date): Promise<string> {
  const { rows } = await sql<{ id: string }>`
    insert into funding.draft (id, call_id, organisation_id, fields, at)
    values (${newId(at)}, ${draft.callId}, ${draft.organisationId}, ${JSON.stringify(draft.fields)}::jsonb, ${at})
    on conflict (organisation_id, call_id) do update set fields = excluded.fields, at = excluded.at
    returning id`.execute(tx);
  return present(rows[0], 'the draft was stored').id;
}

/** Keeps these fields as they were typed, unchecked. It works after the closing date too, so that no text is lost. */
export async function saveDraft(
  { ctx, viewer, today }: ActionContext,
  call: Call,
  fields: Draft['fields'],
  sent: Sent,
): Promise<Result<string, Objection<FundingRefusal>>> {
  if (callState(call, today) === 'to_come') return refuse({ field: null, code: 'CALL_NOT_OPEN' });
  const draft = {
    callId: call.id,
    organisationId: present(viewer.acting, 'an applicant has a mandate').organisationId,
    fields,
  };
  return runAction<string, Objection<FundingRefusal>>(ctx, {
    allowed: those(fundingPermissions, 'funding.apply'),
    once: keyWithContent(sent),
    work: async (tx) => ok(await storeDraft(tx, draft, ctx.now())),
    events: (id) => ({ event: 'application.drafted', subject: applicationSubject(id) }),
  });
}

/** Runs a change on a draft that is locked, unless it was submitted or deleted meanwhile. */
function changeDraft(
  hand: ActionContext,
  draft: Draft,
  sent: Sent,
  work: (tx: Tx) => Promise<Result<string, Objection<FundingRefusal>>>,
): FundingAnswer {
  if (!may(hand.viewer, fundingPermissions, 'funding.apply', draft.organisationId))
    throw new Stop('NOT_FOUND');
  return recordAct<FundingRefusal>(hand, 'funding.apply', sent, async (tx) => {
    const { rows } = await sql`select from funding.draft where id = ${draft.id} for update`.execute(tx);
    if (rows.length === 0) return refuse({ field: null, code: 'NOT_NOW' });
    const done = await work(tx);
    return done.ok ? ok({ event: done.value, subject: applicationSubject(draft.id) }) : done;
  });
}

/** Why these files cannot join the draft or the application with this id, if they cannot. */
export async function uploadFault(
  { ctx }: ActionContext,
  call: Call,
  id: string,
  sent: Sent,
): Promise<Objection<FundingRefusal> | null> {
  if (!documentSlots(call).some((one) => one.slot === sent.form.text('slot')))
    return { field: 'slot', code: 'NOT_OFFERED' };
  if (sent.files.length === 0) return { field: 'files', code: 'FILE_REQUIRED' };
  const count = (await attachedFiles(ctx, id)).length + sent.files.length;
  return count > filesMax ? { field: 'files', code: 'TOO_MANY_FILES' } : null;
}

export async function attachDocuments(
  hand: ActionContext,
  call: Call,
  draft: Draft,
  sent: Sent,
): FundingAnswer {
  const fault = await uploadFault(hand, call, draft.id, sent);
  if (fault) return refuse(fault);
  await storeFiles(hand.ctx, sent.files);
  return changeDraft(hand, draft, sent, async (tx) => {
    await attachFiles(tx, sent.files, {
      subject: applicationSubject(draft.id),
      slot: sent.form.text('slot'),
      at: hand.ctx.now(),
      addedBy: `person/${hand.viewer.personId}`,
    });
    return ok('piece.added');
  });
}

export function removeDocument(hand: ActionContext, draft: Draft, sent: Sent): FundingAnswer {
  return changeDraft(hand, draft, sent, async (tx) => {
    const count = await withdrawFiles(tx, hand, draft, sent.form.text('piece'));
    return count > 0 ? ok('piece.withdrawn') : refuse({ field: null, code: 'ALREADY_DONE' });
  });
}

export function deleteDraft(hand: ActionContext, draft: Draft, sent: Sent): FundingAnswer {
  return changeDraft(hand, draft, sent, async (tx) => {
    await withdrawFiles(tx, hand, draft, null);
    await sql`delete from funding.draft where id = ${draft.id}`.execute(tx);
    return ok('draft.deleted');
  });
}

/** Withdraws one file, or all of them; the retention job deletes their bytes later. Answers how many. */
async function withdrawFiles(
  tx: Tx,
  hand: ActionContext,
  draft: Draft,
  only: string | null,
): Promise<number> {
  const attached = await attachedFiles({ db: readOnly(tx) }, draft.id);
  const files = attached.filter((one) => only === null || one.id === only);
  for (const { id } of files)
    await withdrawPiece(tx, { pieceId: id, at: hand.ctx.now(), by: `person/${hand.viewer.personId}` });
  return files.length;
}
