import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { SiteFrame } from '#kit/http/visit.ts';
import { findOrganisation, letterheadOf } from '#people/public.ts';
import { sectionTitle } from '../core/messages.ts';
import {
  type Content,
  currentEdition,
  type Draft,
  type Edition,
  entriesOf,
  type Measure,
} from '../core/rules.ts';
import {
  commitmentMeasures,
  eventMeasures,
  goalMeasures,
  memberMeasures,
  subscriberMeasures,
} from './activity.component.ts';
import {
  type Omission,
  omissionsOf,
  publishedFingerprints,
  publishedMeasures,
  sectionsOf,
} from './assembly.rules.ts';
import { cohortMeasures } from './cohort.component.ts';
import { cohortShown } from './cohorts.rules.ts';
import { withoutRepeatedCommitments } from './commitments.rules.ts';
import { findingMeasures } from './findings.component.ts';
import { withTargetsAsText } from './former-targets.component.ts';
import { fundingMeasures, yearRounds } from './funding.component.ts';
import { availableHeadlines, defaultHeadlines, withNotesInReadingOrder } from './headlines.rules.ts';
import { introductionMeasures } from './introductions.component.ts';
import { mapMeasures } from './map.component.ts';
import { missionMeasures } from './missions.component.ts';
import { observatoryMeasures } from './observatory.component.ts';
import { pageViewMeasures } from './page-views.component.ts';
import { periodMeasures } from './period.component.ts';
import { readPlanChapter } from './plan.component.ts';
import { type YearData, yearReader } from './queries.ts';
import { companyMeasures, totalMeasures } from './register.component.ts';
import { surveyMeasures } from './survey.component.ts';

/** What this draft says today. `allEditions` are the territory's: a withdrawn one may have been read too. */
export async function draftContent(
  { ctx, site }: { readonly ctx: Ctx; readonly site: Pick<SiteFrame, 'identity' | 'labelMention'> },
  draft: Draft,
  allEditions: readonly Edition[],
  sinceLabel: readonly Measure[] = [],
): Promise<{ content: Content; omissions: Omission[] }> {
  const { year } = draft;
  const settings = withTargetsAsText(draft.settings);
  const { period } = settings;
  // The others hold no confidential value, and are not compared with.
  const editions = allEditions.filter((one) => !one.settings.period);
  const territory = found(await findOrganisation(ctx, found(ctx.territory).slug));
  const reports = editions.map((one) => one.content);
  const readYear = await yearReader(ctx, territory.id, editions, draft);
  const plan = await readPlanChapter(ctx, territory.id, draft);
  const measuresOf = (data: YearData): Measure[] => {
    const earlier = publishedFingerprints(period ? [] : reports, data.year);
    const countedIn = data.register.perimeter.codes.toSorted().join(',');
    const ofDirectory = [
      ...companyMeasures(data, data.year < year),
      ...data.register.totals.flatMap((total) => totalMeasures(data, total, earlier)),
      ...fundingMeasures(data, yearRounds(data)),
    ];
    return [
      ...ofDirectory.map((one) => ({ ...one, countedIn })),
      ...memberMeasures(data),
      ...subscriberMeasures(data),
      ...eventMeasures(data),
      ...missionMeasures(data),
      ...introductionMeasures(data),
      ...pageViewMeasures(data),
      ...surveyMeasures(data, earlier, publishedMeasures(reports, data.year)),
      ...cohortMeasures(data),
      ...goalMeasures(data),
      ...commitmentMeasures(data, settings.externalCommitments, plan.commitmentIds),
    ];
  };
  const lastYear = period ? undefined : currentEdition(editions, year - 1);
  const data = await readYear(year);
  // Releases could publish one cohort in two reports.
  const isRepeated = lastYear && data.cohort && cohortShown([data.cohort], lastYear);
  const published = lastYear ? entriesOf(lastYear.content) : [];
  const { colour, logo } = site.identity;
  const map = settings.hiddenSections.includes('map') ? [] : await mapMeasures(ctx, data, colour);
  const observatory = await observatoryMeasures(ctx, data);
  const read = [
    ...measuresOf(data),
    ...map,
    ...sinceLabel,
    ...plan.measures,
    ...observatory,
    ...(await findingMeasures(ctx, data)),
  ];
  const measures = period ? await periodMeasures(ctx, data, period, read) : read;
  const material = {
    settings,
    titleOf: sectionTitle,
    measures: withoutRepeatedCommitments(measures, settings),
    published: published.filter(
      ({ section }) => !isRepeated || (section !== 'cohort' && section !== 'goals'),
    ),
    computed: period ? [] : measuresOf(await readYear(year - 1)),
  };
  const sections = sectionsOf(material);
  const { address, contact } = await letterheadOf(ctx, territory.id);
  const content = {
    year,
    period,
    territory: territory.name,
    colour,
    logo: logo?.split('/').at(-1),
    headlines: availableHeadlines(settings.headlines ?? defaultHeadlines, sections),
    day: civilDay(ctx.now()),
    sections,
    planOf: plan.candidatureId,
    cover: settings.cover ?? undefined,
    label: (await site.labelMention?.(ctx, territory.id, data.until)) ?? undefined,
    contact: { address, details: contact },
  };
  return { content: withNotesInReadingOrder(content), omissions: omissionsOf(material) };
}
