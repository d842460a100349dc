import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { SiteFrame } from '#kit/http/visit.ts';
import {
  cachedLabelsOn,
  labelOutcomes,
  ownSiteCommitments,
  predecessorsOf,
  readTerritories,
  sharedOutcome,
  territoryKey,
} from '#label/public.ts';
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
import { awardLine } from '../core/awards.rules.ts';
import { isInForce, labelStatus, mayPredateLedger, statusFromOffice } from '../core/label.rules.ts';
import { labelResultsPath, ownResultsPath, type Period } from '../core/period.rules.ts';
import { readCommitments, readLedger, territoryAwards, withStatus } from '../core/queries.ts';
import { type LabelRecords, type LabelResults, labelResults, publishedLines } from './rules.ts';

type OfficeRecords = Pick<
  LabelRecords,
  'label' | 'office' | 'commitments' | 'plan' | 'awards' | 'isRehearsal'
>;

type Site = Pick<SiteFrame, 'publicUrl' | 'example'>;

/** Has a directory of this site read without its fictitious organisations, even in the example. */
export function realOnly({ publicUrl }: Site): Site {
  return { publicUrl, example: false };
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
  const plans = await labelOutcomes(ctx, isInForce(status) ? [slug] : [], period.day, 'public');
  const ledger = await readLedger(ctx, period);
  const awards = await territoryAwards(ctx, ledger, slug);
  const isRehearsal = ledger.standing === 'rehearsal' && awards.length > 0;
  const isKept =
    awards.length > 0 ||
    (row &&
      !mayPredateLedger(row) &&
      !ledger.awaiting?.has(slug) &&
      ledger.envelopes.some((one) => one.standing === (row.isFictitious ? 'rehearsal' : 'real')));
  return {
    label: status && { ...status, since: progress?.since ?? status.since },
    office: null,
    commitments: (await readCommitments(ctx, period.day)).get(slug) ?? [],
    plan: plans.get(slug) ?? null,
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
  const status = statusFromOffice(label, day);
  return {
    label: status,
    office: { name: label.office, url: label.url, readOn: civilDay(label.readAt) },
    commitments: await ownSiteCommitments(ctx, territoryId, day),
    plan: isInForce(status) ? await sharedOutcome(ctx, territoryId, day) : null,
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

  const territories = await readTerritories(ctx);
  const lasting = territories.byLabel.get(slug);
  const hasOtherName = lasting && territoryKey(lasting.name) !== territoryKey(row.title.fr);
  const name = territory?.name ?? (hasOtherName ? { fr: lasting.name, en: lasting.name } : row.title);
  return labelResults({
    ...(await recordsHere(ctx, slug, period, progress)),
    period: await withStatus(ctx, period),
    slug,
    path: labelResultsPath(slug),
    name,
    history: lasting && {
      otherNames: lasting.names.filter(
        (one) =>
          territoryKey(one) !== territoryKey(name.fr) &&
          lasting.labels.some(({ title }) => territoryKey(title) === territoryKey(one)),
      ),
      predecessors: predecessorsOf(territories, lasting.id).map((one) => one.name),
      successors: lasting.successors.flatMap(({ id }) => territories.byId.get(id)?.name ?? []),
    },
    isFictitious: row.isFictitious ?? false,
    progress,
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
  const read = await recordsRead(ctx, territory.id, period);
  return labelResults({
    ...(read ?? (await recordsHere(ctx, slug, period, progress))),
    period: await withStatus(ctx, period, read ? territory.id : undefined),
    slug,
    path: ownResultsPath,
    name: { fr: name, en: name },
    progress,
  });
}
