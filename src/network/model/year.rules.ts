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
import { duplicatesAmong } from './merges.rules.ts';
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
    const isPublic = (value: number, high: number | null): boolean =>
      today.some(
        (now) =>
          now.year === one.year &&
          (now.isCorrected || (now.value === value && now.high === high) || now.others?.includes(value)),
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
  separated: readonly Staffed[] = [],
): Pick<Staffed, 'headcounts' | 'localJobs' | 'listedJobs'> {
  const read = (of: (one: Staffed) => Headcounts): Headcounts =>
    reading === 'final'
      ? notHidden(of(kept), [today, ...separated].flatMap(of))
      : of(today).filter((one) => one.year <= year);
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

/** By the key of a kept organisation, the profiles that the year has as merged into it, and that are listed again. */
function separatedSince(kept: ReadDirectory, today: ReadDirectory): Map<string | undefined, Organisation[]> {
  const archived = new Set(today.archived.map(({ key }) => key));
  const survivors = new Map(
    kept.archived
      .filter((one) => one.mergedInto && !archived.has(one.key))
      .map((one) => [one.key, one.mergedInto]),
  );
  const slugs = new Set(survivors.size > 0 ? kept.organisations.map(({ slug }) => slug) : []);
  const listed = today.organisations.filter(
    ({ slug }) => survivors.size > 0 && !slugs.has(slug) && survivors.has(archivedKey(slug)),
  );
  return Map.groupBy(listed, ({ slug }) => survivors.get(archivedKey(slug)));
}

/** A kept directory in which each of today's organisations counts once, whatever was merged or separated since. */
export function withTodaysMerges(kept: ReadDirectory, today: ReadDirectory): ReadDirectory {
  const { duplicates: before = [] } = kept;
  const separated = separatedSince(kept, today);
  const returned = (separated.size > 0 ? kept.organisations : [])
    .flatMap(({ slug }) => separated.get(archivedKey(slug)) ?? [])
    .filter(({ slug }) => !before.some((one) => one.slug === slug));
  const all = [...kept.organisations, ...before.map(({ into: _, ...one }) => one), ...returned];
  const merged = duplicatesAmong(
    all.map(({ slug }) => slug),
    today.archived,
  );
  // Nothing says that a duplicate which is hidden today was separated.
  for (const { slug, into } of before) {
    const key = archivedKey(slug);
    if (
      !today.archived.some((one) => one.key === key) &&
      !today.organisations.some((one) => one.slug === slug)
    )
      merged.set(slug, into);
  }
  const duplicates = all.flatMap((one) => {
    const into = merged.get(one.slug);
    return into ? { ...one, into, name: null, headcounts: [], localJobs: [], listedJobs: undefined } : [];
  });
  if (duplicates.length + before.length + returned.length === 0) return kept;
  const keys = new Set(duplicates.map(({ slug }) => archivedKey(slug)));
  return {
    ...kept,
    organisations: all.filter(({ slug }) => !merged.has(slug)),
    duplicates,
    archived: [
      ...kept.archived.filter(({ key }) => !keys.has(key)),
      ...today.archived.filter(({ key }) => keys.has(key)),
    ],
  };
}

/** `today` is null once the territory has left the network. */
export function directoryInYear(
  stored: ReadDirectory,
  today: ReadDirectory | null,
  year: number,
  reading: YearReading,
): ReadDirectory {
  if (!today) return { ...stored, url: null, isRemoved: true };
  const kept = reading === 'final' ? stored : withTodaysMerges(stored, today);
  const separated = separatedSince(kept, today);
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
      ...jobsInYear(
        then,
        current,
        year,
        reading,
        separated.size > 0 ? separated.get(archivedKey(then.slug)) : [],
      ),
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
    growth: (reading === 'final' ? kept : today).growth,
    formerly: (reading === 'final' ? kept : today).formerly,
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
