import { sql } from 'kysely';
import { keyWithContent, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Edit } from '#kit/questionnaire/editor/owner.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { callSubject } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { fundingPermissions, manages } from '../model/rights.rules.ts';
import { type DraftForms, type DraftRef, holdDraft } from './drafts.queries.ts';
import { readCall } from './form.rules.ts';

type Answer = Promise<Result<string, Objection>>;

const gone = { field: null, code: 'CALL_DRAFT_GONE' } as const;

/** Answers the draft's id. */
function changeDraft(
  hand: ActionContext,
  { id, envelope }: DraftRef,
  { event, sent }: { readonly event: string; readonly sent: Sent },
  work: (tx: Tx) => Promise<Result<unknown, Objection>>,
): Answer {
  if (!manages(hand, envelope)) throw new Stop('FORBIDDEN');
  return runAction<string, Objection>(hand.ctx, {
    allowed: those(fundingPermissions, 'envelope.manage'),
    once: keyWithContent(sent),
    events: { event, subject: callSubject(id) },
    work: async (tx) => {
      const done = await work(tx);
      return done.ok ? ok(id) : done;
    },
  });
}

/** Keeps the call's form as a new draft, or in this one. It is checked as for a publication. A new one takes the forms of `source`. */
export async function saveCallDraft(
  hand: ActionContext,
  envelope: Envelope,
  draftId: string | null,
  sent: Sent,
  source?: DraftForms,
): Answer {
  const typed = readCall(sent.form, source?.questionnaire);
  if (!typed.ok) return typed;
  const at = hand.ctx.now();
  const id = draftId ?? newId(at);
  const { questionnaire: _, ...rules } = typed.value.rules;
  const call = JSON.stringify({
    ...typed.value,
    rules,
    reportForm: source?.reportForm,
    startingGrid: source?.startingGrid,
  });
  return changeDraft(hand, { id, envelope }, { event: 'funding_call.drafted', sent }, async (tx) => {
    if (draftId !== null && !(await holdDraft(tx, { id, envelope }))) return refuse(gone);
    await sql`
      insert into funding.questionnaire_copy (call_id, envelope_id, call, content, at)
      values (${id}, ${envelope.id}, ${call}::jsonb, ${JSON.stringify(questionnaireOf(typed.value.rules))}::jsonb, ${at})
      on conflict (call_id) do update set call = questionnaire_copy.call || excluded.call, at = excluded.at`.execute(
      tx,
    );
    return ok(null);
  });
}

export function editDraftQuestionnaire(hand: ActionContext, draft: DraftRef, sent: Sent, edit: Edit): Answer {
  return changeDraft(hand, draft, { event: 'funding_call.questionnaire_edited', sent }, async (tx) => {
    const held = await holdDraft(tx, draft);
    if (!held) return refuse(gone);
    const edited = edit(held.questionnaire);
    if (!edited.ok) return edited;
    await sql`update funding.questionnaire_copy
      set content = ${JSON.stringify(edited.value)}::jsonb, at = ${hand.ctx.now()} where call_id = ${draft.id}`.execute(
      tx,
    );
    return ok(null);
  });
}

export function deleteCallDraft(hand: ActionContext, draft: DraftRef, sent: Sent): Answer {
  return changeDraft(hand, draft, { event: 'funding_call.draft_deleted', sent }, (tx) =>
    takeDraft(tx, draft),
  );
}

/** Deletes a draft, and answers its forms. */
export async function takeDraft(tx: Tx, draft: DraftRef): Promise<Result<DraftForms, Objection>> {
  const held = await holdDraft(tx, draft);
  if (!held) return refuse(gone);
  await sql`delete from funding.questionnaire_copy where call_id = ${draft.id}`.execute(tx);
  return ok(held);
}
