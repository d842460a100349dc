import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { holdCandidature } from '../candidatures/locks.queries.ts';
import {
  arranged,
  edited,
  isOwn,
  ownPrefix,
  ownSlidesMax,
  type SlideWords,
  type StoredTalk,
  type TalkKeys,
  type Way,
  withNewSlide,
  withProposals,
} from './plan.rules.ts';
import { readStoredTalk } from './queries.ts';

interface Target {
  readonly candidatureId: string;
  readonly keys: TalkKeys;
  readonly once: string;
}

type Refusal = 'SLIDE_GONE' | 'TOO_MANY_SLIDES' | 'ALREADY_DONE';
type Done = Promise<Result<null, Refusal | Repeated>>;

function changePlan(
  ctx: Ctx,
  { candidatureId, keys, once }: Target,
  event: string,
  change: (plan: StoredTalk) => StoredTalk | Refusal,
): Done {
  return runAction<null, Refusal>(ctx, {
    allowed: those(labelPermissions, 'candidature.manage'),
    once,
    events: { event, subject: `label/draft/${candidatureId}` },
    work: async (tx) => {
      await holdCandidature(tx, candidatureId);
      const plan = change(withProposals(await readStoredTalk(readOnly(tx), candidatureId), keys.proposed));
      if (typeof plan === 'string') return refuse(plan);
      await sql`insert into label.talk (candidature_id, slides) values (${candidatureId}, ${JSON.stringify(plan)}::text::jsonb)
        on conflict (candidature_id) do update set slides = excluded.slides`.execute(tx);
      return ok(null);
    },
  });
}

const events = {
  up: 'slide.moved',
  down: 'slide.moved',
  remove: 'slide.removed',
  restore: 'slide.restored',
  delete: 'slide.deleted',
} as const;

export function arrangeSlide(ctx: Ctx, target: Target, key: string, way: Way): Done {
  return changePlan(
    ctx,
    target,
    events[way],
    (plan) => arranged(plan, target.keys, key, way) ?? 'ALREADY_DONE',
  );
}

/** Without a key, it adds a slide of the team's own, whose texts serve both languages until it is translated. */
export function saveSlide(ctx: Ctx, target: Target, key: string | null, words: SlideWords, lang: Lang): Done {
  return changePlan(ctx, target, 'slide.saved', (plan) => {
    if (key !== null) {
      const slide = plan.find((one) => one.key === key);
      return slide ? plan.with(plan.indexOf(slide), edited(slide, words, lang)) : 'SLIDE_GONE';
    }
    if (plan.filter((one) => isOwn(one.key)).length >= ownSlidesMax) return 'TOO_MANY_SLIDES';
    return withNewSlide(plan, { key: ownPrefix + newId(ctx.now()), ...words });
  });
}
