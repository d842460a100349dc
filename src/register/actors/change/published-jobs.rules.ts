// A company's public jobs, with what another site needs to tell a correction from a new measurement.
import type { Figure, YearFigures } from '../figures/data/figures.rules.ts';
import { measuredFigures, type SourcedHeadcount } from '../figures/measured-figures.rules.ts';
import { datedHeadcount, type Headcount } from './headcounts.rules.ts';

export interface PublishedHeadcount extends Headcount {
  /** The year's other values that are still public. */
  readonly others?: number[] | undefined;
  /** A value of that year was replaced or withdrawn, and none is confidential. */
  readonly isCorrected?: true | undefined;
}

export interface PublishedJobs {
  readonly headcounts: PublishedHeadcount[];
  readonly localJobs: PublishedHeadcount[];
}

function numberOf({ content }: Figure): number[] {
  return content.is === 'number' ? [Number(content.number)] : [];
}

export function publishedJobs(
  years: readonly YearFigures[],
  correctedYears: readonly number[] = [],
): PublishedJobs {
  const published = (one: SourcedHeadcount): PublishedHeadcount => {
    const others = [...new Set(one.figures.competing.flatMap(numberOf))].filter(
      (value) => value !== one.value,
    );
    return {
      ...datedHeadcount(one),
      ...(others.length > 0 && { others }),
      ...(correctedYears.includes(one.year) && { isCorrected: true }),
    };
  };
  const { headcounts, localJobs } = measuredFigures(years);
  return { headcounts: headcounts.map(published), localJobs: localJobs.map(published) };
}
