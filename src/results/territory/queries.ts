import type { Ctx } from '#kit/context/ctx.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import type { SiteFrame } from '#kit/http/visit.ts';
import { publicCommitments, sharedCommitments } from '#label/public.ts';
import {
  checkedLabel,
  labelProgress,
  nationalAwards,
  ownProgress,
  ownSummary,
  readNetwork,
  type TerritoryProgress,
} from '#network/public.ts';
import { awardLine } from '../core/awards.rules.ts';
import { labelStatus } from '../core/label.rules.ts';
import { labelResultsPath, ownResultsPath, type Period } from '../core/period.rules.ts';
import { championsFigure } from '../core/progress.rules.ts';
import { readLabels, readLedger } from '../core/queries.ts';
import { type LabelRecords, type LabelResults, labelResults, publishedLines } from './rules.ts';

type OfficeRecords = Pick<LabelRecords, 'label' | 'office' | 'commitments' | 'awards' | 'isRehearsal'>;

/** Of a label that was given on this site. */
async function recordsHere(
  ctx: Ctx,
  slug: string,
  period: Period,
  progress: TerritoryProgress | null,
): Promise<OfficeRecords> {
  const row = (await readLabels(ctx, period.day)).find((one) => one.slug === slug);
  const status = row ? labelStatus(row) : null;
  const ledger = await readLedger(ctx, period);
  const awards = ledger.byLabel.get(slug) ?? [];
  const isRehearsal = ledger.standing === 'rehearsal' && awards.length > 0;
  const isKept = isRehearsal || ledger.envelopes.some((one) => one.standing === 'real');
  return {
    label: status && { ...status, since: progress?.since ?? status.since },
    office: null,
    commitments: (await publicCommitments(ctx, period.day)).get(slug) ?? [],
    awards: isKept ? awards.map(awardLine) : null,
    isRehearsal,
  };
}

/** From the last reading of the office. Null unless the territory's label was checked there. */
async function recordsRead(
  ctx: Ctx,
  territoryId: string,
  { day, year }: Period,
): Promise<OfficeRecords | null> {
  const label = await checkedLabel(ctx, territoryId);
  if (!label) return null;
  const published = await nationalAwards(ctx, territoryId);
  return {
    label: label.since && earliestDay(label.since) > day ? null : { state: 'held', since: label.since },
    office: { name: label.office, url: label.url, readOn: civilDay(label.readAt) },
    commitments: await sharedCommitments(ctx, territoryId, day),
    awards: published && publishedLines(published.awards, year),
    isRehearsal: false,
  };
}

/** On the office's site. Null for an application that was never given the label. */
export async function readLabelResults(ctx: Ctx, slug: string, period: Period): Promise<LabelResults | null> {
  const row = (await readLabels(ctx, civilDay(ctx.now()))).find((one) => one.slug === slug);
  if (!row || !labelStatus(row)) return null;
  const { day, year, isCurrent } = period;
  const network = await readNetwork(ctx, { day, year: isCurrent ? null : year });
  const territory = network.territories.find((one) => one.key === slug);
  const progress = await labelProgress(ctx, slug, year);
  return labelResults({
    ...(await recordsHere(ctx, slug, period, progress)),
    period,
    slug,
    path: labelResultsPath(slug),
    name: territory?.name ?? row.title,
    progress,
    champions: championsFigure(territory?.figures.champions, territory?.member?.url ?? null, day),
  });
}

/** On the territory's own pages, from its directory as it is now. Null without a label. */
export async function readOwnResults(
  ctx: Ctx,
  site: Pick<SiteFrame, 'publicUrl' | 'example'>,
  period: Period,
): Promise<LabelResults | null> {
  const { territory } = ctx;
  const progress = await ownProgress(ctx, site, period.year);
  if (!territory || !progress) return null;
  const slug = progress.labelSlug;
  const { outline, totals } = await ownSummary({ ...ctx, territory }, site);
  const { name } = outline.territory;
  const champions = totals.find((one) => one.measure === 'champions');
  return labelResults({
    ...((await recordsRead(ctx, territory.id, period)) ?? (await recordsHere(ctx, slug, period, progress))),
    period,
    slug,
    path: ownResultsPath,
    name: { fr: name, en: name },
    progress,
    champions: championsFigure(champions, scopedPath('territory', territory, '/'), period.day),
  });
}
