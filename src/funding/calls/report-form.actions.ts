import { sql } from 'kysely';
import { keyWithContent, runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { emptyQuestionnaire, type Questionnaire } from '#kit/questionnaire/definition.ts';
import type { Edit } from '#kit/questionnaire/editor/owner.ts';
import type { Call } from '../model/call.rules.ts';
import { callSubject } from '../model/paths.rules.ts';
import type { MeasureName } from '../model/results.rules.ts';
import { fundingPermissions, manages } from '../model/rights.rules.ts';
import { holdCall } from './versions.queries.ts';

/** Changes the questions or the indicators of the reports to come. Those already sent keep theirs. */
export function editReportForm(
  hand: ActionContext,
  call: Call,
  sent: Sent,
  { edit = ok, measures }: { readonly edit?: Edit; readonly measures?: readonly MeasureName[] },
): Promise<Result<unknown, Objection>> {
  if (!manages(hand, call.envelope)) throw new Stop('FORBIDDEN');
  return runAction<null, Objection>(hand.ctx, {
    allowed: those(fundingPermissions, 'envelope.manage'),
    once: keyWithContent(sent),
    work: async (tx) => {
      await holdCall(tx, call, 'no key update');
      const { rows } = await sql<{ questionnaire: Questionnaire }>`
        select questionnaire from funding.report_form where call_id = ${call.id}`.execute(tx);
      const edited = edit(rows[0]?.questionnaire ?? emptyQuestionnaire);
      if (!edited.ok) return edited;
      await sql`
        insert into funding.report_form (call_id, questionnaire, measures, at)
        values (${call.id}, ${JSON.stringify(edited.value)}::jsonb, ${measures ? JSON.stringify(measures) : null}::jsonb, ${hand.ctx.now()})
        on conflict (call_id) do update set questionnaire = excluded.questionnaire,
          measures = coalesce(excluded.measures, report_form.measures), at = excluded.at`.execute(tx);
      return ok(null);
    },
    events: () => ({ event: 'funding_call.report_form_edited', subject: callSubject(call.id) }),
  });
}
