import { type FundedStartup, publicAward, readAwards, sirenOf, startupsOf } from '#funding/public.ts';
import { compareTexts } from '#kit/cache/sorted-rows.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { listingsBeside } from '#outreach/public.ts';
import { inGroups } from '../model/size.rules.ts';
import { type AttributedAward, readAttributedAwards } from './attribution.queries.ts';
import type { PublishedAwards, Support } from './published.rules.ts';
import { findStartups } from './startups.queries.ts';
import { supportsByAccelerator } from './supported.queries.ts';

const awardBytes = 2_000_000;
const supportBytes = 600_000;

function rankOf({ award, labelSlug }: AttributedAward): number {
  return award.call.envelope.standing === 'real' ? Number(labelSlug === null) : 2;
}

/** By SIREN, from the real awards. */
async function startupsByAccelerator(ctx: Ctx): Promise<Map<string, FundedStartup[]>> {
  const awards = hasArea(ctx, 'funding')
    ? await readAwards(ctx, (call) => call.envelope.standing === 'real')
    : [];
  const named = new Map<string, FundedStartup[]>();
  for (const [siren, own] of Map.groupBy(awards, sirenOf)) {
    const startups = startupsOf(own);
    if (siren && startups.length > 0) named.set(siren, startups);
  }
  return named;
}

/** Those that a territory can use: they are under a label, or have a SIREN. */
export async function publishedAwards(ctx: Ctx, day: string): Promise<PublishedAwards> {
  const all = (await readAttributedAwards(ctx, { day }))
    .filter((one) => one.labelSlug !== null || one.siren !== null)
    .sort((a, b) => rankOf(a) - rankOf(b) || compareTexts(b.award.decision.day, a.award.decision.day))
    .map(({ award, labelSlug }) => {
      const { url: _, ...told } = publicAward(award);
      return { ...told, label: labelSlug };
    });
  const [list = [], ...leftOut] = inGroups(all, awardBytes);
  const named = [...(await startupsByAccelerator(ctx))].map(([siren, own]) => [siren, own.length]);
  return {
    list,
    namedStartups: Object.fromEntries(named),
    incompleteLabels: [...new Set(leftOut.flat().flatMap((one) => one.label ?? []))],
  };
}

export async function publishedSupports(ctx: Ctx): Promise<Support[]> {
  const funded = new Set((await readAwards(ctx)).map(sirenOf));
  const supports = new Map(await supportsByAccelerator(ctx));
  for (const [accelerator, named] of await startupsByAccelerator(ctx)) {
    const found = (await findStartups(ctx, named)).map((one) => ({ ...one, accelerator }));
    supports.set(accelerator, [...found, ...listingsBeside(supports.get(accelerator) ?? [], found)]);
  }
  const all = [...supports]
    .sort(([a], [b]) => Number(funded.has(b)) - Number(funded.has(a)))
    .flatMap(([, own]) => own.map(({ url: _, ...told }) => told));
  return inGroups(all, supportBytes)[0] ?? [];
}
