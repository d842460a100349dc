// What directories count, what spreadsheets declare, and their sum.
import type { NetworkProgress, TerritoryProgress } from '#network/public.ts';
import { nationalLevels } from '#network/public.ts';
import type { Figure } from './figure.rules.ts';
import { levelFigure, yearsBetween } from './progress.rules.ts';

const names = ['jobs', 'companies'] as const;

function isDeclared({ source }: TerritoryProgress): boolean {
  return source === 'spreadsheet';
}

/** « 2025–2026 ». */
function yearsOf(all: readonly Pick<TerritoryProgress, 'jobs'>[], side: 'baseline' | 'present'): string {
  const years = all.flatMap(({ jobs }) => jobs[side]?.year ?? []).sort();
  return [...new Set([years[0], years.at(-1)])].join('–');
}

/** From the earliest baseline to the latest figure. */
export function changeYears(all: readonly Pick<TerritoryProgress, 'jobs'>[]): string {
  const measured = all.filter(({ jobs }) => jobs.change !== null);
  return yearsBetween(yearsOf(measured, 'baseline').slice(0, 4), yearsOf(measured, 'present').slice(-4));
}

/** None unless a spreadsheet gives a change. `counted` is that of the directories. */
function totalChange(all: readonly TerritoryProgress[], counted: number | null, href: string): Figure[] {
  const measured = all
    .flatMap((one) => (isDeclared(one) ? one : one.formerly) ?? [])
    .filter(({ jobs }) => jobs.change !== null);
  if (measured.length === 0) return [];
  const declared = measured.reduce((sum, { jobs }) => sum + (jobs.change ?? 0), 0);
  const years = changeYears([...all, ...measured]);
  return [{ key: 'jobsTotalChange', value: declared + (counted ?? 0), declared, years, href }];
}

/** A territory's declared change, with what its site has counted since. */
export function declaredChange(progress: TerritoryProgress | null, href: string): Figure[] {
  if (!progress) return [];
  const { formerly, jobs } = progress;
  const change = totalChange([progress], formerly ? jobs.change : null, href);
  if (!formerly) return change;
  const { baseline, present } = formerly.jobs;
  return [
    ...change,
    levelFigure('jobsFirstDeclared', formerly.jobs.change === null ? null : baseline, href),
    levelFigure('jobsLastDeclared', present, href),
  ];
}

/** What a territory adds to the national totals. */
export function contributedFigures(progress: TerritoryProgress | undefined, href: string): Figure[] {
  if (!progress || progress.source === 'none') return [];
  const part = isDeclared(progress) ? 'Declared' : 'Counted';
  return [
    ...names.map((name) => levelFigure(`${name}${part}`, progress[name].present, href)),
    ...declaredChange(progress, href),
  ];
}

export function nationalFigures(
  { territories, counted, jobs }: NetworkProgress,
  endedLabels: readonly string[],
  href: string,
): Figure[] {
  const all = [...territories.values()];
  const totals = names.flatMap((name): Figure[] => {
    const { declared, total } = nationalLevels({ territories, counted }, name);
    return [
      levelFigure(`${name}Counted`, counted[name], href),
      levelFigure(`${name}Declared`, declared, href),
      {
        ...levelFigure(`${name}Total`, total, href),
        declared: declared?.value ?? null,
        afterLabel: endedLabels.reduce(
          (sum, slug) => sum + (territories.get(slug)?.[name].present?.value ?? 0),
          0,
        ),
        years: name === 'jobs' ? yearsOf(all, 'present') : '',
      },
    ];
  });
  const withJobs = all.filter((one) => one.jobs.present);
  const measured = withJobs.filter(
    (one) => (one.jobs.change ?? one.formerly?.jobs.change ?? null) !== null,
  ).length;
  const coverage = measured < withJobs.length && { territories: { measured, of: withJobs.length } };
  return [...totals, ...totalChange(all, jobs.change, href).map((one) => ({ ...one, ...coverage }))];
}
