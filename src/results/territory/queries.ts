import type { Ctx } from '#kit/context/ctx.ts';
import { type Scope, scopedPath } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { SiteFrame } from '#kit/http/visit.ts';
import { cachedLabelsOn, labelStarts, sharedCommitments } from '#label/public.ts';
import {
  findOffice,
  givenLabel,
  labelProgress,
  nationalAwards,
  ownProgress,
  ownSummary,
  readNetwork,
  type TerritoryProgress,
} from '#network/public.ts';
import { findScope } from '#people/public.ts';
import { awardLine } from '../core/awards.rules.ts';
import type { Figure } from '../core/figure.rules.ts';
import { labelStatus, mayPredateLedger, statusFromOffice } from '../core/label.rules.ts';
import { labelResultsPath, ownResultsPath, type Period } from '../core/period.rules.ts';
import { championsFigure } from '../core/progress.rules.ts';
import { readCommitments, readLedger, territoryAwards } from '../core/queries.ts';
import { type LabelRecords, type LabelResults, labelResults, publishedLines } from './rules.ts';

type OfficeRecords = Pick<LabelRecords, 'label' | 'office' | 'commitments' | 'awards' | 'isRehearsal'>;

type Site = Pick<SiteFrame, 'publicUrl' | 'example'>;

/** Has a directory of this site read without its fictitious organisations, even in the example. */
export function realOnly({ publicUrl }: Site): Site {
  return { publicUrl, example: false };
}

async function ownChampions(ctx: Ctx, site: Site, territory: Scope, day: string): Promise<Figure> {
  const { totals } = await ownSummary({ ...ctx, territory }, realOnly(site));
  const champions = totals.find((one) => one.measure === 'champions');
  return championsFigure(champions, scopedPath('territory', territory, '/'), day);
}

/** The territory whose directory on this site gave a label's progress. */
async function hostedTerritory(ctx: Ctx, progress: TerritoryProgress | null): Promise<Scope | null> {
  if (progress?.url !== '' && !progress?.url?.startsWith('/')) return null;
  const start = (await labelStarts(ctx)).find((one) => one.slug === progress.labelSlug);
  return start?.organisationId ? findScope(ctx, 'territory', start.organisationId) : null;
}

/** Of a label that was given on this site. */
async function recordsHere(
  ctx: Ctx,
  slug: string,
  period: Period,
  progress: TerritoryProgress | null,
): Promise<OfficeRecords> {
  const row = (await cachedLabelsOn(ctx, period.day)).find((one) => one.slug === slug);
  const status = row ? labelStatus(row) : null;
  const ledger = await readLedger(ctx, period);
  const awards = await territoryAwards(ctx, ledger, slug);
  const isRehearsal = ledger.standing === 'rehearsal' && awards.length > 0;
  const isKept =
    awards.length > 0 ||
    (row && !mayPredateLedger(row) && ledger.envelopes.some((one) => one.standing === 'real'));
  return {
    label: status && { ...status, since: progress?.since ?? status.since },
    office: null,
    commitments: (await readCommitments(ctx, period.day)).get(slug) ?? [],
    awards: isKept ? awards.map(awardLine) : null,
    isRehearsal,
  };
}

/** From the last reading of the office. Null unless the territory's label was given there. */
async function recordsRead(
  ctx: Ctx,
  territoryId: string,
  { day, year }: Period,
): Promise<OfficeRecords | null> {
  const label = await givenLabel(ctx, territoryId);
  if (!label) return null;
  // An office that has published no real award may keep its accounts elsewhere.
  const everyAward = (await findOffice(ctx, territoryId))?.content.parts?.awards?.list ?? [];
  const hasLedger = everyAward.some((one) => one.standing === 'real' && one.day <= day);
  const published = hasLedger ? await nationalAwards(ctx, territoryId) : null;
  return {
    label: statusFromOffice(label, day),
    office: { name: label.office, url: label.url, readOn: civilDay(label.readAt) },
    commitments: await sharedCommitments(ctx, territoryId, day),
    awards: published && publishedLines(published.awards, year),
    isRehearsal: false,
  };
}

/** On the office's site. Null for an application that was never given the label. */
export async function readLabelResults(
  ctx: Ctx,
  site: Site,
  slug: string,
  period: Period,
): Promise<LabelResults | null> {
  const row = (await cachedLabelsOn(ctx, civilDay(ctx.now()))).find((one) => one.slug === slug);
  if (!row || !labelStatus(row)) return null;
  const { day, year, isCurrent } = period;
  const network = await readNetwork(ctx, { day, year: isCurrent ? null : year, scope: 'results' });
  const territory = network.territories.find((one) => one.key === slug);
  const progress = await labelProgress(ctx, slug, year, realOnly(site));
  const hosted = await hostedTerritory(ctx, progress);
  return labelResults({
    ...(await recordsHere(ctx, slug, period, progress)),
    period,
    slug,
    path: labelResultsPath(slug),
    name: territory?.name ?? row.title,
    progress,
    champions: hosted
      ? await ownChampions(ctx, site, hosted, day)
      : championsFigure(territory?.figures.champions, territory?.member?.url ?? null, day),
  });
}

/** On the territory's own pages, from its directory as it is now. Null without a label. */
export async function readOwnResults(ctx: Ctx, site: Site, period: Period): Promise<LabelResults | null> {
  const { territory } = ctx;
  const progress = await ownProgress(ctx, realOnly(site), period.year);
  if (!territory || !progress) return null;
  const slug = progress.labelSlug;
  const { outline } = await ownSummary({ ...ctx, territory }, realOnly(site));
  const { name } = outline.territory;
  return labelResults({
    ...((await recordsRead(ctx, territory.id, period)) ?? (await recordsHere(ctx, slug, period, progress))),
    period,
    slug,
    path: ownResultsPath,
    name: { fr: name, en: name },
    progress,
    champions: await ownChampions(ctx, site, territory, period.day),
  });
}
