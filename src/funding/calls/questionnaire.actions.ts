import { sql } from 'kysely';
import { keyWithContent, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Edited } from '#kit/questionnaire/editor/edits.ts';
import { type Edit, fingerprintOf } from '#kit/questionnaire/editor/owner.ts';
import { recordAct } from '../ledger/record.actions.ts';
import type { Call } from '../model/call.rules.ts';
import { callSubject } from '../model/paths.rules.ts';
import { questionnaireOf, withQuestionnaire } from '../model/questionnaire.rules.ts';
import { fundingPermissions, manages } from '../model/rights.rules.ts';
import { addVersion } from './versions.actions.ts';
import { holdCall, workingCopy } from './versions.queries.ts';

type Answer = Promise<Result<unknown, Objection>>;

async function editedCopy(tx: Tx, call: Call, edit: Edit): Promise<Edited> {
  if (!(await holdCall(tx, call, 'no key update'))) return refuse({ field: null, code: 'CALL_CHANGED' });
  return edit(await workingCopy({ db: readOnly(tx) }, call));
}

/** Changes the working copy, which applicants do not see. */
export function editQuestionnaire(hand: ActionContext, call: Call, sent: Sent, edit: Edit): Answer {
  if (!manages(hand, call.envelope)) throw new Stop('FORBIDDEN');
  return runAction<null, Objection>(hand.ctx, {
    allowed: those(fundingPermissions, 'envelope.manage'),
    once: keyWithContent(sent),
    work: async (tx) => {
      const edited = await editedCopy(tx, call, edit);
      if (!edited.ok) return edited;
      await sql`
        insert into funding.questionnaire_copy (call_id, content, at)
        values (${call.id}, ${JSON.stringify(edited.value)}::jsonb, ${hand.ctx.now()})
        on conflict (call_id) do update set content = excluded.content, at = excluded.at`.execute(tx);
      return ok(null);
    },
    events: () => ({ event: 'funding_call.questionnaire_edited', subject: callSubject(call.id) }),
  });
}

/** Publishes the working copy as the call's next version. */
export function publishQuestionnaire(hand: ActionContext, call: Call, sent: Sent, finish: Edit): Answer {
  if (!manages(hand, call.envelope)) throw new Stop('FORBIDDEN');
  return recordAct<string>(hand, 'envelope.manage', sent, async (tx) => {
    const finished = await editedCopy(tx, call, finish);
    if (!finished.ok) return finished;
    const read = new FormReader<'NOTHING_CHANGED'>(sent.form);
    if (fingerprintOf(finished.value) === fingerprintOf(questionnaireOf(call.rules)))
      read.object(null, 'NOTHING_CHANGED');
    const reason = read.result(read.text('reason', 2000));
    if (!reason.ok) return reason;
    await sql`delete from funding.questionnaire_copy where call_id = ${call.id}`.execute(tx);
    const content = { ...call, rules: withQuestionnaire(call.rules, finished.value) };
    return ok(await addVersion(tx, hand, call, content, reason.value));
  });
}
