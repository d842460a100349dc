import { cohortPath, cohortsOfActors } from '#champions/public.ts';
import type { SiteFrame } from '#kit/http/visit.ts';
import { editionName } from '#reports/parts.tsx';
import { editionPath, editionsNaming } from '#reports/public.ts';

/** The cohorts and the annual reports that name one of these organisations. */
export const publicationsNaming: NonNullable<SiteFrame['publicationsNaming']> = async (
  { ctx, lang },
  actors,
) => {
  const cohorts = await cohortsOfActors(
    ctx,
    actors.map((one) => one.slug),
  );
  const reports = await editionsNaming(
    ctx,
    actors.map((one) => one.name),
  );
  return [
    ...cohorts.map((one) => ({ path: cohortPath(one), label: one.title[lang] })),
    ...reports.map((one) => ({
      path: editionPath(one),
      label: editionName(one, lang),
    })),
  ];
};
