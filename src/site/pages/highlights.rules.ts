import { memoize } from '#kit/base/memoize.ts';
import { type DirectoryMeasure, type FiguresById, isBasedHere, totalRaised } from '#register/public.ts';

export const companiesShown = 8;
export const roundsShown = 5;

export interface Leaders {
  /** What they were picked by; `listed`, with no company, when none has a figure. */
  readonly by: 'round' | 'headcount' | 'listed';
  readonly slugs: readonly string[];
}

/** The territory's active companies that raised most, or employ most there if that is known for more of the places. */
export const leadingCompanies = memoize((measured: DirectoryMeasure, figures: FiguresById): Leaders => {
  const top = (sizeOf: (line: DirectoryMeasure['companies'][number]) => number): string[] =>
    measured.companies
      .map((line) => ({ slug: line.organisation.slug, size: sizeOf(line) }))
      .filter(({ size }) => size > 0)
      .sort((a, b) => b.size - a.size)
      .slice(0, companiesShown)
      .map((one) => one.slug);
  const raised = top(({ organisation, standing }) => {
    const own = isBasedHere(standing) ? figures.get(organisation.id)?.facts : undefined;
    return own ? Number(totalRaised(own, measured.day).euroCents) : 0;
  });
  const employing = top(({ jobs }) => jobs?.value ?? 0);
  if (employing.length > raised.length) return { by: 'headcount', slugs: employing };
  return { by: raised.length > 0 ? 'round' : 'listed', slugs: raised };
});
