// A labelled territory's indicators: baseline, present value and target. Its own site and the office both use this.
import type { Said } from '#kit/base/i18n.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { directoryIndicators, type LabelStart, type LabelTarget } from '#label/public.ts';
import { type Level, type Split, splitOf, tallyOf, type Verdict, verdictOn } from '#register/public.ts';
import type { Archived } from '../model/details.rules.ts';
import { yearOf } from '../model/member.rules.ts';
import type { Total } from '../model/summary.rules.ts';
import { sumOf } from '../model/totals.rules.ts';
import {
  type Baseline,
  type Comparison,
  compareWith,
  describedOn,
  knownOn,
  type Organisation,
} from './baseline.rules.ts';
import {
  countedDefinition,
  declaredText,
  inclusionTest,
  uncountedText,
  withPlaces,
} from './definitions.rules.ts';

/** What is known of a territory today. */
export interface ReadDirectory {
  readonly id: string;
  readonly name: string;
  readonly url: string | null;
  readonly readOn: string;
  readonly organisations: readonly Organisation[];
  readonly archived: Archived;
  /** A spreadsheet's, in place of organisations. */
  readonly declared: readonly Total[] | null;
}

export interface Followed {
  readonly label: Omit<LabelStart, 'organisationId'>;
  readonly directory: ReadDirectory | null;
  readonly frozen: Baseline | null;
}

type Origin = 'decision' | 'reconstructed';

export interface Measurement {
  readonly definition: Said;
  readonly baseline: (Level & { readonly on: string; readonly origin: Origin }) | null;
  readonly present: Level | null;
  readonly state: 'measured' | 'not_measured' | 'no_baseline' | 'unknown';
  readonly split: Split | null;
}

export interface IndicatorProgress extends Measurement, Verdict {
  readonly code: string;
  readonly name: Said;
  readonly target: Pick<LabelTarget, 'value' | 'due' | 'commitmentId'> | null;
  readonly change: number | null;
}

export interface TerritoryProgress {
  readonly labelSlug: string;
  readonly since: string | null;
  readonly year: number;
  readonly source: 'directory' | 'spreadsheet' | 'none';
  readonly url: string | null;
  readonly readOn: string | null;
  /** Its site is of an earlier release, which sends no founding dates. */
  readonly lacksDates: boolean;
  readonly jobs: IndicatorProgress;
  readonly companies: IndicatorProgress;
  readonly indicators: readonly IndicatorProgress[];
}

/** The day that a year's results describe. */
export function resultDay(year: number, today: string): string {
  return year < yearOf(today) ? `${year}-12-31` : today;
}

function startOf({ label: { since } }: Followed, day: string): string | null {
  return since !== null && lastDay(since) <= day ? lastDay(since) : null;
}

interface Compared extends Comparison {
  /** Null without a baseline. */
  readonly start: { readonly on: string; readonly origin: Origin } | null;
}

/** Against the frozen baseline if it has this figure, else against what the directory's dates say of the decision's day. */
export function compared(
  followed: Followed,
  code: string,
  day: string,
  places: readonly string[] = [],
): Compared {
  const { directory, frozen } = followed;
  const definition = countedDefinition(code);
  if (!directory || !definition) return { companies: [], withheld: 0, start: null };
  const { unit, keepsClosed } = definition;
  const includes = inclusionTest(definition, places);
  const organisations = keepsClosed
    ? directory.organisations.map((one) => ({ ...one, closedOn: null }))
    : directory.organisations;
  const ifCounted = (baseline: Baseline | null): Baseline | null =>
    baseline?.organisations.some((one) => includes(one) && (unit !== 'jobs' || one.jobs)) ? baseline : null;
  const since = keepsClosed ? null : startOf(followed, day);
  const existed =
    since !== null && organisations.some((one) => one.listedOn !== null && one.listedOn <= since);
  let baseline = since === null ? null : ifCounted(frozen);
  if (existed) baseline ??= ifCounted(knownOn(organisations, since));
  if (since !== null && unit === 'jobs') baseline ??= ifCounted(describedOn(organisations, since));
  return {
    ...compareWith(
      baseline ?? { on: day, organisations: [] },
      { ...directory, organisations },
      { day, unit, includes },
    ),
    start: baseline && { on: baseline.on, origin: baseline === frozen ? 'decision' : 'reconstructed' },
  };
}

function stateOf(baseline: Level | null, present: Level | null, isMeasured: boolean): Measurement['state'] {
  if (present === null) return 'unknown';
  if (baseline === null) return 'no_baseline';
  return isMeasured ? 'measured' : 'not_measured';
}

function declaredMeasurement(followed: Followed, measure: string, day: string): Measurement {
  const upTo = (year: number): Level | null => {
    const [total] = (followed.directory?.declared ?? [])
      .filter((one) => one.measure === measure && (one.year ?? 0) <= year)
      .sort((a, b) => (b.year ?? 0) - (a.year ?? 0));
    if (!total) return null;
    return {
      value: total.value,
      ceiling: total.value,
      known: null,
      of: null,
      inBrackets: 0,
      year: total.year,
    };
  };
  const [since, frozenYear] = [startOf(followed, day), followed.frozen?.years?.[measure]];
  const [first, present] = [since === null ? null : upTo(frozenYear ?? yearOf(since)), upTo(yearOf(day))];
  return {
    definition: declaredText,
    baseline:
      first && since ? { ...first, on: since, origin: frozenYear ? 'decision' : 'reconstructed' } : null,
    present,
    state: stateOf(first, present, first?.year !== present?.year),
    split: null,
  };
}

export function measurementOf(
  followed: Followed,
  code: string,
  day: string,
  places: readonly string[] = [],
): Measurement {
  const { directory } = followed;
  const definition = countedDefinition(code);
  if (directory?.declared && definition?.declaredAs)
    return declaredMeasurement(followed, definition.declaredAs, day);
  const { companies, withheld, start } = compared(followed, code, day, places);
  const split = splitOf([tallyOf(companies, withheld)]);
  const baseline = split.before && start && { ...split.before, ...start };
  // A directory is counted again by each reading.
  const isReadAgain = (directory?.readOn ?? '') > (start?.on ?? '') || split.change !== 0;
  return {
    definition: withPlaces(definition?.text ?? uncountedText, places),
    baseline,
    present: split.after,
    state: stateOf(baseline, split.after, definition?.unit === 'jobs' ? split.isMeasured : isReadAgain),
    split: baseline && split,
  };
}

function indicatorOf(
  code: string,
  name: Said,
  measured: Measurement,
  target?: LabelTarget,
): IndicatorProgress {
  const { baseline, present, state } = measured;
  const isMeasured = baseline !== null && present !== null && state === 'measured';
  const [first, last] = [baseline, isMeasured ? present : null].map(
    (one) => one && { value: one.value, isFloor: one.inBrackets > 0 },
  );
  return {
    ...measured,
    code,
    name,
    target: target ? { value: target.value, due: target.due, commitmentId: target.commitmentId } : null,
    change: isMeasured ? sumOf([present.value, -baseline.value]) : null,
    ...verdictOn(target?.value, first, last),
  };
}

export function progressOf(followed: Followed, day: string): TerritoryProgress {
  const { label, directory } = followed;
  const whole = (code: keyof typeof directoryIndicators): IndicatorProgress =>
    indicatorOf(code, directoryIndicators[code], measurementOf(followed, code, day));
  const [jobs, companies, others] = [whole('company_jobs'), whole('companies'), whole('other_jobs')];
  const byCode = new Map(
    [jobs, companies, ...(others.present ? [others] : [])].map((one) => [one.code, one]),
  );
  // Of two targets for one indicator, the later commitment's counts.
  for (const target of label.targets) {
    const { code, places } = target;
    const known = byCode.get(code);
    const own = known && places.length === 0 ? known : measurementOf(followed, code, day, places);
    // A target for some communes is never set against the companies outside them.
    if (known && own.baseline?.value === known.baseline?.value && own.present?.value === known.present?.value)
      byCode.set(code, indicatorOf(code, known.name, known, target));
    else {
      const key = places.length > 0 ? `${code}_in_perimeter` : code;
      byCode.set(key, indicatorOf(key, withPlaces(target.name, places), own, target));
    }
  }
  return {
    labelSlug: label.slug,
    since: label.since,
    year: yearOf(day),
    source: directory === null ? 'none' : directory.declared ? 'spreadsheet' : 'directory',
    url: directory?.url ?? null,
    readOn: directory?.readOn ?? null,
    lacksDates: directory?.organisations.some((one) => !one.hasDates) ?? false,
    jobs: byCode.get(jobs.code) ?? jobs,
    companies: byCode.get(companies.code) ?? companies,
    indicators: [...byCode.values()],
  };
}

/** Null where nothing was known on that day. */
export function baselineToFreeze({ organisations, declared }: ReadDirectory, day: string): Baseline | null {
  const baseline = knownOn(organisations, day);
  if (!declared) return baseline.organisations.length > 0 ? baseline : null;
  const years = declared
    .flatMap(({ measure, year }) => (year !== null && year <= yearOf(day) ? [[measure, year] as const] : []))
    .sort((a, b) => a[1] - b[1]);
  return years.length > 0 ? { ...baseline, years: Object.fromEntries(years) } : null;
}
