// A mission and the award that funds it, each as the other shows it.

import type { VNode } from 'preact';
import { applicationPath } from '#funding/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { inBoth } from '#kit/context/public-pages.ts';
import type { FundedMission } from '#kit/context/trade-show.ts';
import type { Visit } from '#kit/http/visit.ts';
import { missionPath } from '../core/access.rules.ts';
import { fundingAward, latestResults, type Mission } from '../core/model.rules.ts';
import { missionMeasures } from '../core/outcome.rules.ts';
import { whereAndWhen } from '../core/trip.messages.ts';
import { missionWords } from './messages.ts';
import { listMissions, readResults } from './queries.ts';

/** The earliest first. */
export async function findFundedMissions(ctx: Ctx, awardId: string): Promise<FundedMission[]> {
  const funded: FundedMission[] = [];
  for (const plan of (await listMissions(ctx)).filter((one) => one.award_id === awardId).reverse()) {
    const results = latestResults(await readResults(ctx, plan.slug));
    funded.push({
      name: plan.name,
      whereAndWhen: inBoth((lang) => whereAndWhen(plan, lang)),
      path: missionPath(plan),
      results: Object.fromEntries(results.map((one) => [one.measure, Number(one.value)])),
      otherResults: results
        .filter((one) => one.measure === 'contracts')
        .map((one) => ({ name: missionMeasures.contracts.name, count: Number(one.value) })),
    });
  }
  return funded;
}

/** For the booklet and the press kit. Empty without an award. */
export function funderLines(mission: Mission, lang: Lang): string[] {
  const award = fundingAward(mission);
  return award ? [`${missionWords.fundedBy[lang](award.call.envelope.funder.name)} ${award.title}.`] : [];
}

export function FunderLine({ visit, mission }: { visit: Visit; mission: Mission }): VNode | null {
  const award = fundingAward(mission);
  if (!award) return null;
  return (
    <p>
      {missionWords.fundedBy[visit.lang](award.call.envelope.funder.name)}{' '}
      <a href={visit.href(applicationPath(award.id))}>{award.title}</a>, {award.beneficiary}.
    </p>
  );
}
