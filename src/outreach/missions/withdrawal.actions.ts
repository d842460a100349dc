// Withdraws or restores a mission, or merges two that are one trip.
import type { CorrectedRecord, CorrectionRequest } from '#evidence/public.ts';
import { addCorrection, type CorrectionResult } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { missionPath, outreachPermissions } from '../core/access.rules.ts';
import { constraints, type Refused, type Written } from '../core/actions.ts';
import type { Mission } from '../core/model.rules.ts';
import { lockMission } from './actions.ts';
import { copyMission } from './merge/copy.actions.ts';
import { giveBack } from './merge/restore.actions.ts';
import { type Teller, tellOfState, watchPlan } from './news.actions.ts';
import { mergeReason, stateNews } from './news.messages.ts';
import { findMission } from './queries.ts';
import { receivingSlugs } from './withdrawn.queries.ts';

const allowed = those(outreachPermissions, 'mission.write');

export function recordOf(mission: Mission): CorrectedRecord {
  return { kind: 'outreach/mission', id: mission.slug, title: mission.name, listedOn: missionPath(mission) };
}

/** `isMerged`: it is being restored after a merge, which it then forgets. */
export function setMissionState(
  ctx: Ctx,
  { mission, isMerged }: { readonly mission: Mission; readonly isMerged: boolean },
  { record, action, reason, formPath, key }: CorrectionRequest<object>,
  teller: Teller,
): CorrectionResult {
  const meanwhile = { field: null, code: 'CORRECTED_MEANWHILE' } as const;
  let receivers: string[] = [];
  return runAction<NonNullable<typeof action>, typeof meanwhile>(ctx, {
    allowed,
    once: key,
    work: async (tx) => {
      receivers = await receivingSlugs({ db: readOnly(tx) }, mission.slug);
      for (const slug of [mission.slug, ...receivers].sort()) await lockMission(tx, slug);
      const content = isMerged ? { mergedInto: null } : null;
      if (!action || !(await addCorrection(tx, { record, action, content, reason, formPath, at: ctx.now() })))
        return refuse(meanwhile);
      if (action === 'restored') await giveBack(tx, ctx, mission.slug, receivers, reason);
      await tellOfState(tx, teller, mission, stateNews(action === 'restored' ? action : 'cancelled', reason));
      return ok(action);
    },
    events: (done) => [
      { event: `mission.${done}`, subject: `outreach/mission/${mission.slug}` },
      ...receivers.map((slug) => ({ event: 'mission.corrected', subject: `outreach/mission/${slug}` })),
    ],
    constraints: { correction_number: meanwhile },
  });
}

/** `other` is withdrawn, with all that it holds, and its address leads to `kept`. The caller checks that both are theirs. */
export function mergeMissions(
  ctx: Ctx,
  slugs: { readonly kept: string; readonly other: string },
  key: string,
  teller: Teller,
): Written {
  const meanwhile = { field: null, code: 'CHANGED_MEANWHILE' } as const;
  return runAction<{ slug: string }, Refused>(ctx, {
    allowed,
    once: key,
    work: async (tx) => {
      for (const slug of [slugs.kept, slugs.other].sort()) await lockMission(tx, slug);
      const reader = { ...ctx, db: readOnly(tx) };
      const [kept, other] = [await findMission(reader, slugs.kept), await findMission(reader, slugs.other)];
      if (!kept || !other) return refuse(meanwhile);
      if (kept.award && other.award && kept.award.id !== other.award.id)
        return refuse({ field: 'other', code: 'OTHER_AWARD' });
      const tell = await watchPlan(tx, teller, other, kept.slug);
      await copyMission(tx, kept, other);
      await addCorrection(tx, {
        record: recordOf(other),
        action: 'withdrawn',
        content: { mergedInto: kept.slug },
        reason: mergeReason(kept),
        formPath: `${missionPath(other)}/annulation`,
        at: ctx.now(),
      });
      await tell();
      return ok({ slug: kept.slug });
    },
    events: [slugs.kept, slugs.other].map((slug) => ({
      event: 'mission.merged',
      subject: `outreach/mission/${slug}`,
    })),
    constraints: { ...constraints, correction_number: meanwhile },
  });
}
