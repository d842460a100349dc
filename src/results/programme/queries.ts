import { commitmentOnlyEvents } from '#evidence/public.ts';
import { listFactSheets } from '#funding/public.ts';
import { cached } from '#journal/public.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { cachedLabelsOn, labelOutcomes, labelStarts } from '#label/public.ts';
import { networkProgress, readNetwork } from '#network/public.ts';
import { startedMissions } from '#outreach/public.ts';
import { listFunctions, listOrganisations } from '#people/public.ts';
import { type AxesWording, defaultAxes, findPage } from '#site/public.ts';
import { isInForce, labelStatus } from '../core/label.rules.ts';
import type { Period } from '../core/period.rules.ts';
import { readCommitments, readLedger, withStatus } from '../core/queries.ts';
import { governanceOf } from './governance.rules.ts';
import { type ProgrammeResults, programmeResults } from './rules.ts';

const cachedHolders = cached({
  dependsOn: ['people', 'label', 'evidence', 'funding'],
  ignoredEvents: commitmentOnlyEvents,
  load: async (ctx: Ctx) => ({
    functions: await listFunctions(ctx),
    organisations: await listOrganisations(ctx),
  }),
});

const cachedSheets = cached({ dependsOn: ['funding/facts'], load: listFactSheets });

const cachedMissions = cached({
  dependsOn: ['outreach', 'evidence'],
  ignoredEvents: commitmentOnlyEvents,
  load: startedMissions,
});

async function loadResults(ctx: Ctx, period: Period, wording: AxesWording): Promise<ProgrammeResults> {
  const { day, year, isCurrent } = period;
  const ledger = await readLedger(ctx, period);
  const holders = {
    ...(await cachedHolders(ctx)),
    envelopes: ledger.envelopes.filter((one) => one.standing === 'real' && (one.year ?? year) <= year),
  };
  const labels = await cachedLabelsOn(ctx, day);
  const held = labels
    .filter((one) => !one.isFictitious && isInForce(labelStatus(one)))
    .map((one) => one.slug);
  return programmeResults({
    period: await withStatus(ctx, period),
    wording,
    ledger,
    labels,
    plans: await labelOutcomes(ctx, held, day, 'public'),
    starts: new Map((await labelStarts(ctx)).map((one) => [one.slug, one])),
    network: await readNetwork(ctx, { day, year: isCurrent ? null : year, scope: 'results' }),
    progress: await networkProgress(ctx, year),
    commitments: await readCommitments(ctx, day),
    sheets: hasArea(ctx, 'funding') ? await cachedSheets(ctx) : [],
    missions: await cachedMissions(ctx, day),
    governance: governanceOf(holders, day),
  });
}

export const readProgrammeResults: typeof loadResults = cached({
  dependsOn: ['funding', 'label', 'network', 'evidence', 'outreach', 'people', 'sirene'],
  key: (ctx, period, wording) => JSON.stringify([period, wording, ctx.areasOff]),
  load: loadResults,
});

export async function publishedAxes(ctx: Ctx): Promise<AxesWording> {
  return (await findPage(ctx, 'programme')).content.axes ?? defaultAxes;
}
