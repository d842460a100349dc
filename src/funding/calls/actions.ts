import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { Stop } from '#kit/http/stop.ts';
import { publishable } from '#kit/questionnaire/editor/edits.ts';
import { recordAct } from '../ledger/record.actions.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { callSubject } from '../model/paths.rules.ts';
import { questionnaireOf, withQuestionnaire } from '../model/questionnaire.rules.ts';
import { manages } from '../model/rights.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import { takeDraft } from './drafts.actions.ts';
import type { DraftForms } from './drafts.queries.ts';
import { readCall } from './form.rules.ts';
import { ownFieldsOf } from './own-fields.messages.ts';

/** Publishes a call on an envelope, as its version 1, with the forms of its draft or those of `source`. Answers its address. */
export async function publishCall(
  hand: ActionContext,
  envelope: Envelope,
  sent: Sent,
  draftId: string | null = null,
  source?: DraftForms,
  givenSlug?: string,
) {
  if (!manages(hand, envelope)) throw new Stop('FORBIDDEN');
  const typed = readCall(sent.form, source?.questionnaire);
  if (!typed.ok) return typed;
  const { title, purpose, opensOn, closesOn, rules } = typed.value;
  const at = hand.ctx.now();
  const [id, slug] = [draftId ?? newId(at), givenSlug ?? slugOf(title.fr)];
  const done = await recordAct<string>(
    hand,
    'envelope.manage',
    sent,
    async (tx) => {
      const held =
        draftId === null
          ? ok<DraftForms>({ ...source, questionnaire: questionnaireOf(rules) })
          : await takeDraft(tx, { id, envelope });
      if (!held.ok) return held;
      const questionnaire = publishable(held.value.questionnaire, ownFieldsOf(rules), 'fr');
      if (!questionnaire.ok) return questionnaire;
      await tx
        .withTables<FundingTables>()
        .insertInto('funding.call')
        .values({
          id,
          slug,
          envelope_id: envelope.id,
          title: JSON.stringify(title),
          purpose,
          opens_on: opensOn,
          closes_on: closesOn,
          rules: JSON.stringify(withQuestionnaire(rules, questionnaire.value)),
          starting_grid: held.value.startingGrid ? JSON.stringify(held.value.startingGrid) : null,
          at,
        })
        .execute();
      const { reportForm } = held.value;
      if (reportForm)
        await sql`
          insert into funding.report_form (call_id, questionnaire, measures, at)
          values (${id}, ${JSON.stringify(reportForm.questionnaire)}::jsonb,
            ${reportForm.measures && JSON.stringify(reportForm.measures)}::jsonb, ${at})`.execute(tx);
      return ok({ event: 'funding_call.published', subject: callSubject(id) });
    },
    { funding_call_slug: { field: 'titleFr', code: 'NAME_TAKEN' } },
  );
  return done.ok ? ok({ slug }) : done;
}
