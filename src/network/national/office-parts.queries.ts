import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { labelStarts, publishedLabelCalls } from '#label/public.ts';
import { publishedAwards, publishedSupports } from '../awards/published.queries.ts';
import { announcedApplications } from '../members/applicants.queries.ts';
import { earlierLabels } from '../members/label-on-day.rules.ts';
import { finalYears } from '../members/years.queries.ts';
import { programmeCalls } from './calls.queries.ts';
import type { Network } from './network.rules.ts';
import type { OfficeParts } from './office-parts.rules.ts';

export async function officeParts(ctx: Ctx, network: Network): Promise<OfficeParts> {
  const starts = await labelStarts(ctx);
  return {
    calls: await programmeCalls(ctx),
    ...(hasArea(ctx, 'funding') && { awards: await publishedAwards(ctx, network.day) }),
    supported: await publishedSupports(ctx),
    earlierLabels: starts.flatMap(({ slug }) =>
      earlierLabels(starts, slug).map((one) => ({ label: slug, ...one })),
    ),
    targets: starts.flatMap(({ slug, targets }) => targets.map((one) => ({ label: slug, ...one }))),
    finalYears: await finalYears(ctx),
    labelCalls: hasArea(ctx, 'labels') ? await publishedLabelCalls(ctx) : [],
    applications: await announcedApplications(ctx, network.day),
  };
}
