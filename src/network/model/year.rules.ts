// A directory as a past year keeps it. What is hidden today leaves every year.
import { z } from 'zod';
import type { PublishedHeadcount } from '#register/public.ts';
import { type Archived, archivedKey } from './details.rules.ts';
import {
  afterLeaving,
  listedJobsOf,
  type Organisation,
  paired,
  type ReadDirectory,
  type Staffed,
} from './directory.rules.ts';
import { lineShape } from './summary.rules.ts';

export const yearStatusShape = z.object({
  year: z.int().min(1990).max(9999),
  state: z.enum(['reconstructed', 'provisional', 'final']),
  versions: z
    .array(z.object({ on: z.iso.date(), reason: lineShape.nullable() }))
    .max(100)
    .describe('When it became final, then each correction'),
});
export type YearStatus = z.output<typeof yearStatusShape>;

/** `provisional` takes today's figures of that year. `corrected` also takes today's perimeter, kinds, choices and dates. */
export type YearReading = 'final' | 'provisional' | 'corrected';

type Headcounts = readonly PublishedHeadcount[];

/** A value that is neither published today nor said to be corrected may have been made confidential. */
function notHidden(kept: Headcounts, today: Headcounts): Headcounts {
  return kept.flatMap((one) => {
    const now = today.find(({ year }) => year === one.year);
    const isPublic = (value: number, high: number | null): boolean =>
      Boolean(
        now && (now.isCorrected || (now.value === value && now.high === high) || now.others?.includes(value)),
      );
    if (!isPublic(one.value, one.high)) return [];
    return one.others ? { ...one, others: one.others.filter((value) => isPublic(value, value)) } : one;
  });
}

function jobsInYear(
  kept: Staffed,
  today: Staffed,
  year: number,
  reading: YearReading,
): Pick<Staffed, 'headcounts' | 'localJobs' | 'listedJobs'> {
  const read = (of: (one: Staffed) => Headcounts): Headcounts =>
    reading === 'final' ? notHidden(of(kept), of(today)) : of(today).filter((one) => one.year <= year);
  return {
    headcounts: read((one) => one.headcounts),
    localJobs: read((one) => one.localJobs),
    listedJobs: (reading === 'final' ? kept : today).listedJobs && read(listedJobsOf),
  };
}

/** Those archived in that year and listed again since still have public figures. */
function archivedInYear(kept: ReadDirectory, today: ReadDirectory): Archived {
  const archived = new Map(today.archived.map((one) => [one.key, one]));
  const hasReturns = kept.archived.some(({ key }) => !archived.has(key));
  const listed = new Map((hasReturns ? today.organisations : []).map((one) => [archivedKey(one.slug), one]));
  return kept.archived.flatMap((one) => {
    const now = listed.get(one.key);
    if (!now) return archived.get(one.key) ?? [];
    const [headcounts, localJobs] = [[...now.headcounts], [...now.localJobs]];
    return { ...one, years: listedJobsOf(now).map(({ year }) => year), staff: { headcounts, localJobs } };
  });
}

/** `today` is null once the territory has left the network. */
export function directoryInYear(
  kept: ReadDirectory,
  today: ReadDirectory | null,
  year: number,
  reading: YearReading,
): ReadDirectory {
  if (!today) return { ...kept, url: null, isRemoved: true };
  const archived = new Map(today.archived.map((one) => [one.key, one]));
  const organisations: Organisation[] = [];
  for (const [then, now] of paired(kept.organisations, today.organisations)) {
    if (!then) continue;
    const current = now ?? afterLeaving(then, archived.get(archivedKey(then.slug)));
    // A move since then is no correction, but a town that was missing is.
    const { communeCode, country, place } = now && then.place === null && !then.country ? now : then;
    const described =
      reading === 'corrected' ? { ...then, ...current, slug: then.slug, communeCode, country, place } : then;
    organisations.push({
      ...described,
      name: now?.name ?? null,
      ...jobsInYear(then, current, year, reading),
    });
  }
  return {
    ...kept,
    name: today.name,
    url: today.url,
    isRemoved: false,
    organisations,
    perimeter: (reading === 'corrected' ? today : kept).perimeter,
    archived: archivedInYear(kept, today),
    declared: (reading === 'final' ? kept : today).declared,
  };
}

/** Without names, and without the figures of later years. */
export function directoryToKeep(directory: ReadDirectory, year: number): ReadDirectory {
  return {
    ...directory,
    organisations: directory.organisations.map((one) => ({
      ...one,
      name: null,
      ...jobsInYear(one, one, year, 'provisional'),
    })),
  };
}
