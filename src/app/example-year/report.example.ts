import { listCohorts } from '#champions/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { submitted } from '#kit/fields/submitted.ts';
import { defaultIdentity } from '#kit/http/visit.ts';
import { draftContent } from '#reports/content/report.component.ts';
import { readDrafts, readEditions } from '#reports/core/queries.ts';
import { publishReport, saveDraft } from '#reports/editing/actions.ts';
import { identityOf, siteState } from '#site/core/site.queries.ts';
import { type AddPart, saved, type Year } from './year.ts';

/** Last year's report, unless the team has begun one of its own. Its PDFs are made when they are asked for, to keep the first start short. */
export async function prepareReport({ ctx, content, lastYear }: Year): Promise<AddPart> {
  if ((await readDrafts(ctx)).length > 0 || (await readEditions(ctx)).length > 0) return async () => 0;
  // It was published at loading, so the report would not pick it by itself.
  const cohort = (await listCohorts(ctx)).find(
    (one) => one.ruleSetId === exampleId('champions/rules') && one.asOf.startsWith(String(lastYear)),
  );
  const draft = {
    key: lastYear,
    year: lastYear,
    settings: { ...content.report, ...(cohort && { cohort: cohort.slug }) },
  };
  const { colour, logo } = identityOf(await siteState(ctx), ctx.territory);
  const site = { identity: { ...defaultIdentity, colour, logo: logo?.sha256 } };
  const edition = {
    ...draft,
    content: (await draftContent({ ctx, site }, draft, [])).content,
    number: 1,
    reason: '',
    publishedAt: ctx.now(),
    editionsSeen: 0,
    pdf: null,
  };
  return async (joined) => {
    await saved(saveDraft(joined, null, submitted(draft, 'example/year/report')));
    await saved(publishReport(joined, edition, 'example/year/report/publication'));
    return 1;
  };
}
