// An organisation's figures in the form that `measure` reads.
import type { Figure, YearFigures } from './data/figures.rules.ts';
import type { YearHeadcount } from './data/headcount-choice.rules.ts';
import { bracketOf } from './lower-bounds.rules.ts';
import type { Measurable } from './measure.rules.ts';
import { sumText, yearQuantity } from './totals.rules.ts';

/** The indicator whose figures are an organisation's jobs in the territory. */
export const localJobsCode = 'emplois-salaries';

/** Stored with a list's headcount, where the territory has no other indicator to file it under. Do not reword it. */
export const wholeHeadcountNote = 'Effectif total / Total headcount';

export interface SourcedHeadcount extends YearHeadcount {
  readonly figures: YearFigures;
}

export type MeasuredFigures = Pick<Measurable<SourcedHeadcount>, 'headcounts' | 'localJobs' | 'raised'>;

/** It has no name, so that renaming an organisation adds nothing up again. */
export interface MeasuredActor extends Measurable<SourcedHeadcount> {
  readonly id: string;
  readonly slug: string;
  readonly isFictitious: boolean;
  readonly years: readonly YearFigures[];
}

/** The exact headcounts and the brackets, oldest first. */
export function sourcedHeadcounts(years: readonly YearFigures[]): SourcedHeadcount[] {
  const headcounts = years.flatMap((figures): SourcedHeadcount | [] => {
    if (figures.type !== 'headcount') return [];
    const { year } = figures;
    const [bracket, quantity] = [bracketOf(figures), yearQuantity(figures)];
    if (bracket)
      return { year, value: bracket.low, high: bracket.high < Infinity ? bracket.high : null, figures };
    if (quantity === null) return [];
    const value = Number(sumText(quantity, 'number'));
    return { year, value, high: value, figures };
  });
  return headcounts.sort((a, b) => a.year - b.year);
}

/** Where that indicator also stands for the headcount, the table files the whole company's bracket under it. */
function isLocal({ code, content, note }: Figure, { type }: YearFigures): boolean {
  if (note === wholeHeadcountNote) return false;
  return code === localJobsCode && (content.is === 'number' || (content.is === 'words' && type === null));
}

/** The years of its local jobs, or those of its whole headcount. */
export function jobYears(years: readonly YearFigures[], which: 'local' | 'whole'): YearFigures[] {
  return years.flatMap((one): YearFigures | [] => {
    if (one.type !== 'headcount' && (one.type !== null || which === 'whole')) return [];
    const all = [...one.shown, ...one.competing];
    const kept = all.filter((figure) => isLocal(figure, one) === (which === 'local'));
    if (kept.length === 0) return [];
    if (kept.length === all.length && one.type === 'headcount') return one;
    return { type: 'headcount', year: one.year, shown: kept.slice(0, 1), competing: kept.slice(1) };
  });
}

/** Shared, since a cache holds three lists for each company. */
const none: readonly never[] = [];

function compact<Item>(items: readonly Item[]): readonly Item[] {
  return items.length === 0 ? none : items.slice();
}

export function measuredFigures(years: readonly YearFigures[]): MeasuredFigures {
  const raised = years.flatMap((one) => {
    const cents = one.type === 'round' ? yearQuantity(one) : null;
    return cents === null ? [] : { year: one.year, cents };
  });
  return {
    headcounts: compact(sourcedHeadcounts(jobYears(years, 'whole'))),
    localJobs: compact(sourcedHeadcounts(jobYears(years, 'local'))),
    raised: compact(raised),
  };
}
