import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { assert, ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import { holdFile } from '../../candidature/candidatures/locks.queries.ts';
import { tellTeam } from '../../candidature/candidatures/notifications.queries.ts';
import { fileOnDesk } from '../../candidature/candidatures/progress.queries.ts';
import { takeStep } from '../../candidature/candidatures/steps.actions.ts';
import type { ActionInput } from '../../core/action-input.rules.ts';
import { instructionMail } from '../../core/mail.messages.ts';
import { instructionWords } from '../../core/office.messages.ts';
import { callItems } from '../../model/call-items.rules.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import type { LabelTables } from '../../model/tables.ts';
import { instructionKeep } from './permissions.ts';

/** An item that need not be filled in, why, and on which act that rests. The public reads it beside the item. */
type WaiverDraft = Readonly<Record<'item' | 'reason' | 'reason_en' | 'basis', string>>;

export type GrantWaiverRefusal = 'NOT_NOW' | 'ITEM_UNKNOWN' | 'ALREADY_WAIVED';

/** T10: an item need not be filled in, by whom, when, why and on which act (LBL-09, F6.12). Once an item. */
export async function grantWaiver(
  ctx: Ctx,
  viewer: Viewer,
  input: ActionInput & { waiver: WaiverDraft },
): Promise<Result<null, GrantWaiverRefusal | Repeated>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const { item, reason, reason_en: english, basis } = input.waiver;
  const by = present(viewer.acting, 'the office acts under a mandate').organisationName;
  const at = ctx.now();
  const event = { event: 'item.waived', subject: `label/candidature/${id}`, data: { item } };
  return runAction<null, GrantWaiverRefusal>(ctx, {
    allowed: instructionKeep,
    once: input.once,
    events: event,
    work: async (tx) => {
      const file = await holdFile(ctx, tx, { id, slug });
      const waived = callItems(file.call).find((one) => one.key === item);
      const refusals: GrantWaiverRefusal[] = [];
      if (!eventsFor('programme_office', file.state).includes('item_waived')) refusals.push('NOT_NOW');
      if (!waived) return refuse(...refusals, 'ITEM_UNKNOWN');
      if (refusals.length > 0) return refuse(...refusals);
      const { fr, en } = instructionWords.waivedBasis;
      const step = await takeStep(tx, at, viewer, {
        candidatureId: id,
        event: 'item_waived',
        details: { waiver: item },
        basis: { fr: fr(waived.name.fr), en: en(waived.name.en) },
      });
      assert(step.ok, 'a file held since it was decided is still in co-construction');
      await tx
        .withTables<LabelTables>()
        .insertInto('label.waiver')
        .values({
          id: newId(at),
          candidature_id: id,
          item,
          granted_by_fr: by,
          granted_by_en: by,
          basis,
          known_date: civilDay(at),
          date_fr: null,
          date_en: null,
          mark: null,
          sources: '[]',
          added_at: at,
          reason_fr: reason,
          reason_en: english === '' ? reason : english,
        })
        .execute();
      const link = input.linkTo(`/candidatures/${slug}/dossier/verification`);
      await tellTeam(tx, at, file, {
        ...instructionMail('waived', file.title, link),
        announces: [`label/waiver/${id}/${item}`],
      });
      return ok(null);
    },
    constraints: { waiver_once: 'ALREADY_WAIVED' },
  });
}
