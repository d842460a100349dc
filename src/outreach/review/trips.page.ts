// A company's first page: the missions that it is part of, and those that it could join.
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { addressesOfRole } from '#people/public.ts';
import { meetingRequests } from '#register/parts.tsx';
import type { CompanyItem, CompanySource, CompanyVisit } from '#register/public.ts';
import { callPath, phaseOf } from '../calls/call.rules.ts';
import { listCalls } from '../calls/queries.ts';
import { missionPath } from '../core/access.rules.ts';
import { type MissionPlan, mayStillRun, standOf } from '../core/model.rules.ts';
import { whereAndWhen } from '../core/trip.messages.ts';
import { publicAddressOf } from '../missions/contact.queries.ts';
import { delegationWords } from '../missions/delegation.messages.ts';
import { findMission, listMissions, missionsJoinedBy } from '../missions/queries.ts';

async function tripItems(visit: CompanyVisit, plan: MissionPlan): Promise<CompanyItem[]> {
  const { ctx, lang, company } = visit;
  const w = inLang(delegationWords, lang);
  const mission = await findMission(ctx, plan.slug);
  const stand = mission && standOf(mission, { key: company.slug, siren: company.sirens[0] ?? null });
  const { count, path } = await meetingRequests(visit, plan.slug);
  const title = plan.name[lang];
  const details = [
    w.youGo,
    whereAndWhen(plan, lang),
    stand && w.stand(stand),
    count === 0 ? w.noRequest : null,
  ];
  const trip: CompanyItem = { section: 'ongoing', title, details, path: missionPath(plan) };
  return count === 0
    ? [trip]
    : [trip, { section: 'ongoing', title: w.requests(count), details: [title], path }];
}

/** Leads to the mission's call. Without one that takes applications, to the team that runs it. */
async function offerItems({ ctx, lang, company }: CompanyVisit, plan: MissionPlan): Promise<CompanyItem[]> {
  const w = inLang(delegationWords, lang);
  const item = { section: 'open', title: plan.name[lang], details: [whereAndWhen(plan, lang)] } as const;
  const isOwn = plan.owner?.id === company.territory.id;
  const call = (await listCalls(ctx)).find(
    (one) =>
      one.mission === plan.slug &&
      (one.owner.kind !== 'territory' || (isOwn && one.owner.id === company.territory.id)) &&
      one.state === 'published' &&
      ['to_come', 'open'].includes(phaseOf(one, ctx.now())),
  );
  if (call) return [{ ...item, path: callPath(call), action: w.seeCall }];
  if (!plan.owner || !isOwn) return [{ ...item, path: missionPath(plan) }];
  // The team's mail to a company already gives its lead's address for replies.
  const address =
    (await publicAddressOf(ctx, plan.owner)) ??
    (await addressesOfRole(ctx, 'territory_lead', plan.owner.id))[0];
  if (!address) return [{ ...item, path: missionPath(plan) }];
  return [{ ...item, details: [...item.details, address], path: `mailto:${address}`, action: w.writeToTeam }];
}

export const missionItems: CompanySource = async (visit) => {
  const { ctx, company } = visit;
  const today = civilDay(ctx.now());
  const plans = (await listMissions(ctx)).filter((one) => one.standing === 'real' && mayStillRun(one, today));
  if (plans.length === 0) return [];
  const joined = new Set((await missionsJoinedBy(ctx, company)).map((one) => one.slug));
  const items: CompanyItem[] = [];
  for (const plan of plans.reverse()) {
    const isOffered =
      today < plan.startsOn && (plan.isProgrammes || !plan.owner || plan.owner.id === company.territory.id);
    if (joined.has(plan.slug)) items.push(...(await tripItems(visit, plan)));
    else if (isOffered) items.push(...(await offerItems(visit, plan)));
  }
  return items;
};
