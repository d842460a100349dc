import { sql } from 'kysely';
import type { Upload } from '#intake/public.ts';
import {
  attachChosenFiles,
  attachDocuments,
  noteCompanyApplication,
  storeFiles,
  withdrawDocuments,
} from '#intake/writes.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { may } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import type { ChosenFiles } from '#kit/questionnaire/form-fields.ts';
import type { FundingAnswer, FundingRefusal } from '../core/refusals.messages.ts';
import { recordAct } from '../ledger/record.actions.ts';
import { type Call, callState } from '../model/call.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import type { Draft } from './drafts.queries.ts';

/** Creates or replaces the organisation's draft on a call, and answers its id. */
export async function storeDraft(tx: Tx, draft: Omit<Draft, 'id' | 'savedAt'>, at: Date): Promise<string> {
  const { rows } = await sql<{ id: string }>`
    insert into funding.draft (id, call_id, organisation_id, fields, at)
    values (${newId(at)}, ${draft.callId}, ${draft.organisationId}, ${JSON.stringify(draft.fields)}::jsonb, ${at})
    on conflict (organisation_id, call_id) do update set fields = excluded.fields, at = excluded.at
    returning id`.execute(tx);
  return present(rows[0], 'the draft was stored').id;
}

interface DraftContent {
  readonly fields: Draft['fields'];
  /** Those that came with the form. */
  readonly files?: ChosenFiles;
}

/** Keeps these fields as they were typed, unchecked. It works after the closing date too, so that no text is lost. */
export async function saveDraft(
  hand: ActionContext,
  call: Call,
  { fields, files = new Map() }: DraftContent,
  once: string | null,
): Promise<Result<string, Objection<FundingRefusal>>> {
  const { ctx, viewer } = hand;
  if (callState(call, ctx.now()) === 'to_come') return refuse({ field: null, code: 'CALL_NOT_OPEN' });
  const draft = {
    callId: call.id,
    organisationId: present(viewer.acting, 'an applicant has a mandate').organisationId,
    fields,
  };
  await storeFiles(ctx, [...files.values()].flat());
  return runAction<string, Objection<FundingRefusal>>(ctx, {
    allowed: those(fundingPermissions, 'funding.apply'),
    once,
    work: async (tx) => {
      const id = await storeDraft(tx, draft, ctx.now());
      await noteCompanyApplication(tx, hand, { id, organisationId: draft.organisationId });
      await attachChosenFiles(tx, hand, applicationSubject(id), files);
      return ok(id);
    },
    events: (id) =>
      ['application.drafted', ...(files.size > 0 ? ['piece.added'] : [])].map((event) => ({
        event,
        subject: applicationSubject(id),
      })),
  });
}

/** Runs a change on a draft that is locked, unless it was submitted or deleted meanwhile. */
function changeDraft(
  hand: ActionContext,
  draft: Draft,
  sent: Sent | Submitted<unknown>,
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

export async function attachToDraft(
  hand: ActionContext,
  draft: Draft,
  sent: Submitted<Upload>,
): FundingAnswer {
  await storeFiles(hand.ctx, sent.values.files);
  return changeDraft(hand, draft, sent, async (tx) => {
    await attachDocuments(tx, hand, applicationSubject(draft.id), sent.values);
    return ok('piece.added');
  });
}

export function removeDocument(
  hand: ActionContext,
  draft: Draft,
  sent: Submitted<{ piece: string }>,
): FundingAnswer {
  return changeDraft(hand, draft, sent, async (tx) => {
    const count = await withdrawDocuments(tx, hand, applicationSubject(draft.id), sent.values.piece);
    return count > 0 ? ok('piece.withdrawn') : refuse({ field: null, code: 'ALREADY_DONE' });
  });
}

export function deleteDraft(hand: ActionContext, draft: Draft, sent: Sent): FundingAnswer {
  return changeDraft(hand, draft, sent, async (tx) => {
    await withdrawDocuments(tx, hand, applicationSubject(draft.id), null);
    await sql`delete from funding.draft where id = ${draft.id}`.execute(tx);
    return ok('draft.deleted');
  });
}
