// Missions that have not ended, on the pages that lead to them.
import type { VNode } from 'preact';
import { inLang, untranslated } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { AgendaEntry, Visit } from '#kit/http/visit.ts';
import type { Actor } from '#register/public.ts';
import { missionPath, missionPicturePath } from '../core/access.rules.ts';
import { type MissionPlan, standOf } from '../core/model.rules.ts';
import { whereAndWhen } from '../core/trip.messages.ts';
import { delegationWords } from './delegation.messages.ts';
import { missionsForIntroductions } from './introductions.queries.ts';
import { findMission, listMissions, missionSlugsOf } from './queries.ts';

/** The soonest first, without rehearsals. */
export async function comingPlans({ ctx }: Pick<Visit, 'ctx'>): Promise<MissionPlan[]> {
  const today = civilDay(ctx.now());
  return (await listMissions(ctx)).filter((one) => one.standing === 'real' && one.endsOn >= today).reverse();
}

/** A territory's own, and the programme's that its companies join. The main site has all of the programme's. */
export async function comingMissions({ ctx, lang }: Visit): Promise<AgendaEntry[]> {
  const plans = await comingPlans({ ctx });
  if (plans.length === 0) return [];
  const own = new Set((await missionsForIntroductions(ctx)).map((one) => one.slug));
  return plans
    .filter((one) => own.has(one.slug) || (one.isProgrammes && ctx.territory?.main !== false))
    .map((one) => ({
      path: missionPath(one),
      title: one.name[lang],
      lang: untranslated(one.name, lang),
      day: one.startsOn,
      detail: whereAndWhen(one, lang),
      picture: one.picture && missionPicturePath(one, one.picture),
    }));
}

/** The section of a company's profile that says where to meet it. */
export async function missionSection(visit: Visit, actor: Actor): Promise<VNode | null> {
  const { ctx, lang } = visit;
  const w = inLang(delegationWords, lang);
  const joined = await missionSlugsOf(ctx, actor.slug);
  const plans =
    joined.length === 0 ? [] : (await comingPlans(visit)).filter((one) => joined.includes(one.slug));
  if (plans.length === 0) return null;
  const lines: VNode[] = [];
  for (const plan of plans) {
    const mission = plan.stands && (await findMission(ctx, plan.slug));
    const stand = mission && standOf(mission, { key: actor.slug, siren: actor.siren });
    lines.push(
      <p key={plan.slug}>
        <a href={visit.href(missionPath(plan))} lang={untranslated(plan.name, lang)}>
          {plan.name[lang]}
        </a>{' '}
        · {whereAndWhen(plan, lang)}
        {stand && ` · ${w.stand(stand)}`}
      </p>,
    );
  }
  return (
    <section class="champion-membership" aria-labelledby="missions">
      <div>
        <h2 id="missions">{w.meetThere}</h2>
        {lines}
      </div>
    </section>
  );
}
