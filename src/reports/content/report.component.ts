import { civilDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findOrganisation } from '#people/public.ts';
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
  cohortMeasures,
  commitmentMeasures,
  eventMeasures,
  goalMeasures,
  memberMeasures,
} from './activity.component.ts';
import { type Omission, omissionsOf, publishedFingerprints, sectionsOf } from './assembly.rules.ts';
import { yearReader } from './queries.ts';
import { companyMeasures, totalMeasures } from './register.component.ts';
import { surveyMeasures } from './survey.component.ts';

/** What this draft says today. `editions` are all the territory's: a withdrawn one may have been read too. */
export async function draftContent(
  { ctx, site }: Visit,
  draft: Draft,
  editions: readonly Edition[],
): Promise<{ content: Content; omissions: Omission[] }> {
  const { year, settings } = draft;
  const territory = found(await findOrganisation(ctx, found(ctx.territory).slug));
  const reports = editions.map((one) => one.content);
  const readYear = await yearReader(ctx, territory.id, year);
  const measuresOf = async (wanted: number): Promise<Measure[]> => {
    const data = await readYear(wanted);
    const earlier = publishedFingerprints(reports, wanted);
    return [
      ...companyMeasures(data, wanted < year),
      ...data.register.totals.flatMap((total) => totalMeasures(data, total, earlier)),
      ...memberMeasures(data),
      ...eventMeasures(data),
      ...surveyMeasures(data, earlier),
      ...cohortMeasures(data),
      ...goalMeasures(data),
      ...commitmentMeasures(data, settings.externalCommitments),
    ];
  };
  const lastYear = currentEdition(editions, year - 1);
  const material = {
    settings,
    titleOf: sectionTitle,
    measures: await measuresOf(year),
    published: lastYear ? entriesOf(lastYear.content) : [],
    computed: await measuresOf(year - 1),
  };
  const { colour } = site.identity;
  const content = {
    year,
    territory: territory.name,
    colour,
    day: civilDay(ctx.now()),
    sections: sectionsOf(material),
  };
  return { content, omissions: omissionsOf(material) };
}
