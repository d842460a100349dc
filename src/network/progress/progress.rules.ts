// A labelled territory's indicators: baseline, present value and target. Its own site and the office both use this.

import type { Said } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { directoryIndicators, type LabelStart, type LabelTarget } from '#label/public.ts';
import { type Level, type Split, splitOf, tallyOf, type Verdict, verdictOn } from '#register/public.ts';
import type { ReadDirectory } from '../model/directory.rules.ts';
import { yearOf } from '../model/member.rules.ts';
import type { Total } from '../model/summary.rules.ts';
import { figureIn, figuresFor, sumOf } from '../model/totals.rules.ts';
import { type Baseline, describedOn, knownOn } from './baseline.rules.ts';
import { type Comparison, compareWith, type Restatement } from './comparison.rules.ts';
import {
  countedDefinition,
  declaredText,
  definitionText,
  standingUnder,
  withPlaces,
} from './definitions.rules.ts';

export interface Followed {
  readonly label: Pick<LabelStart, 'slug' | 'since' | 'targets'>;
  readonly directory: ReadDirectory | null;
  readonly frozen: Baseline | null;
  /** The territory's earlier labels, oldest first. */
  readonly earlier?: readonly { readonly since: string | null; readonly frozen: Baseline | null }[];
  /** Set when `frozen` is that of an earlier label: the day of its decision. */
  readonly earlierStart?: string;
}

interface Start {
  readonly on: string;
  readonly origin: 'decision' | 'reconstructed';
  readonly restated: readonly Restatement[];
}

export interface Measurement {
  readonly definition: Said;
  readonly baseline: (Level & Start) | null;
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
  /** The day of the earlier label that it is measured from, if any. */
  readonly earlierStart: string | null;
  readonly name: string | null;
  readonly champions: Total | null;
  readonly since: string | null;
  readonly year: number;
  readonly source: 'directory' | 'spreadsheet' | 'none';
  readonly url: string | null;
  readonly readOn: string | null;
  /** Before its site took over: what it declared, and the growth up to the last of those years. */
  readonly formerly: { readonly totals: readonly Total[]; readonly jobs: IndicatorProgress } | null;
  /** Its site is of an earlier release, which sends no founding dates. */
  readonly lacksDates: boolean;
  readonly jobs: IndicatorProgress;
  readonly companies: IndicatorProgress;
  /** Those that pages show: the territory's, and those of the whole directory that have a target and other values. */
  readonly indicators: readonly IndicatorProgress[];
  /** For files, which always have those of the whole directory. */
  readonly allIndicators: readonly IndicatorProgress[];
}

/** The day that a year's results describe. */
export function resultDay(year: number, today: string): string {
  return year < yearOf(today) ? `${year}-12-31` : today;
}

function startOf({ label, earlierStart }: Followed, day: string): string | null {
  const since = earlierStart ?? label.since;
  return since !== null && lastDay(since) <= day ? lastDay(since) : null;
}

/** Counted growth starts where declared growth ends, unless a decision froze the directory. */
function countedStart(followed: Followed, day: string): string | null {
  const [since, declared] = [startOf(followed, day), followed.directory?.formerly?.declared];
  if (since === null || !declared || followed.frozen) return since;
  const last = figureIn(declared, 'jobs', yearOf(day))?.year ?? 0;
  if (last <= yearOf(since)) return since;
  return last < yearOf(day) ? `${last}-12-31` : null;
}

interface Compared extends Comparison {
  /** Null without a baseline. */
  readonly start: Start | null;
}

/** Against the frozen baseline if it has this figure, else against what the directory's dates say of the decision's day. */
function comparedAnew(followed: Followed, code: string, day: string, places: readonly string[]): Compared {
  const { directory, frozen } = followed;
  const definition = countedDefinition(code);
  if (!directory || !definition) return { companies: [], withheld: 0, restated: [], start: null };
  const { unit, keepsClosed, isLocal = false } = definition;
  const question = { day, unit, isLocal, standingOf: standingUnder(definition, places, directory.perimeter) };
  const organisations = keepsClosed
    ? directory.organisations.map((one) => ({ ...one, closedOn: null }))
    : directory.organisations;
  const against = (baseline: Baseline, origin: Start['origin']): Compared | null => {
    const comparison = compareWith(baseline, directory, question);
    if (comparison.withheld === 0 && !comparison.companies.some((one) => one.before)) return null;
    return {
      ...comparison,
      start: { on: baseline.on, origin, restated: origin === 'decision' ? comparison.restated : [] },
    };
  };
  const since = keepsClosed ? null : countedStart(followed, day);
  const existed =
    since !== null && organisations.some((one) => one.listedOn !== null && one.listedOn <= since);
  let found = since !== null && frozen ? against(frozen, 'decision') : null;
  if (existed) found ??= against(knownOn(directory, since), 'reconstructed');
  if (since !== null && unit === 'jobs') found ??= against(describedOn(directory, since), 'reconstructed');
  return (
    found ?? {
      ...compareWith({ on: day, organisations: [] }, { ...directory, organisations }, question),
      start: null,
    }
  );
}

const comparisonsOf = memoize((_followed: Followed) => recentResults<Compared>(4));

export function compared(
  followed: Followed,
  code: string,
  day: string,
  places: readonly string[] = [],
): Compared {
  return comparisonsOf(followed)(`${code} ${day} ${places}`, () => comparedAnew(followed, code, day, places));
}

function stateOf(baseline: Level | null, present: Level | null, isMeasured: boolean): Measurement['state'] {
  if (present === null) return 'unknown';
  if (baseline === null) return 'no_baseline';
  return isMeasured ? 'measured' : 'not_measured';
}

function declaredMeasurement(followed: Followed, measure: string, day: string): Measurement {
  const declared = followed.directory?.declared ?? [];
  const upTo = (year: number): Level | null => {
    const total = figureIn(declared, measure, year);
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
  const present = upTo(yearOf(day));
  const from = followed.directory?.growth?.comparableFrom;
  let first = since === null ? null : upTo(frozenYear ?? yearOf(since));
  if (since !== null && from !== undefined && (first?.year ?? -1) < from) {
    const year = Math.min(
      ...declared.flatMap((one) =>
        one.measure === measure && one.year !== null && one.year >= from ? one.year : [],
      ),
    );
    first = year < (present?.year ?? 0) ? upTo(year) : null;
  }
  const isCorrected = first?.value !== (followed.frozen?.values?.[measure] ?? first?.value);
  return {
    definition: declaredText,
    baseline:
      first && since
        ? {
            ...first,
            on: since,
            origin: frozenYear ? 'decision' : 'reconstructed',
            restated: isCorrected ? ['correction'] : [],
          }
        : null,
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
  // A site that has just taken over has a present count, and no growth yet.
  const isFirstCount =
    directory?.formerly &&
    start?.origin === 'reconstructed' &&
    definition?.unit === 'jobs' &&
    !split.isMeasured;
  const baseline = isFirstCount ? null : split.before && start && { ...split.before, ...start };
  // A directory is counted again by each reading.
  const isReadAgain = (directory?.readOn ?? '') > (start?.on ?? '') || split.change !== 0;
  return {
    definition: withPlaces(
      definitionText(definition, places.length > 0 || directory?.perimeter.length !== 0),
      places,
    ),
    baseline,
    present: split.after,
    state: stateOf(baseline, split.after, definition?.unit === 'jobs' ? split.isMeasured : isReadAgain),
    split: baseline && split,
  };
}

/**
 * Results run from the territory's first label that has a baseline. One that is worked out from the figures of under half
 * of its companies gives way to a later label's.
 */
export function sinceFirstLabel(followed: Followed, day: string): Followed {
  const inherited = followed.directory?.growth?.since;
  const earlier = followed.earlier ?? [];
  const isOlder = inherited && inherited < ((earlier[0] ?? followed.label).since ?? '');
  for (const { since, frozen } of isOlder ? [{ since: inherited, frozen: null }, ...earlier] : earlier) {
    if (since === null) continue;
    const first = { ...followed, earlierStart: since, frozen };
    const { baseline } = measurementOf(first, 'territory_jobs', day);
    if (baseline && (baseline.origin === 'decision' || (baseline.known ?? 0) * 2 >= (baseline.of ?? 0)))
      return first;
  }
  return followed;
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

/** A declared figure is never compared with a counted one, and no year's growth is in both. */
function formerlyOf(
  { label, directory, earlier = [] }: Followed,
  counted: IndicatorProgress,
  day: string,
): TerritoryProgress['formerly'] {
  const totals = (directory?.formerly?.declared ?? []).filter(({ year }) => (year ?? 0) <= yearOf(day));
  if (!directory?.formerly || totals.length === 0) return null;
  const until = counted.change !== null && counted.baseline ? counted.baseline.on : day;
  const declared = sinceFirstLabel(
    {
      label,
      directory: directory.formerly,
      frozen: null,
      earlier: earlier.map(({ since }) => ({ since, frozen: null })),
    },
    until,
  );
  return {
    totals,
    jobs: indicatorOf(counted.code, counted.name, measurementOf(declared, counted.code, until)),
  };
}

function haveSameValues(one: Measurement, other: Measurement): boolean {
  return one.baseline?.value === other.baseline?.value && one.present?.value === other.present?.value;
}

/** The territory's indicator beside each of the whole directory. */
const localCodes = new Map([
  ['company_jobs', 'territory_jobs'],
  ['companies', 'territory_companies'],
]);

/** `headlines` measures only the territory's jobs and companies, and the targets. */
export function progressOf(
  followed: Followed,
  day: string,
  extent: 'all' | 'headlines' = 'all',
): TerritoryProgress {
  const { label, directory } = followed;
  const whole = (code: keyof typeof directoryIndicators): IndicatorProgress =>
    indicatorOf(code, directoryIndicators[code], measurementOf(followed, code, day));
  const [jobs, companies] = [whole('territory_jobs'), whole('territory_companies')];
  const others = (extent === 'all' ? (['company_jobs', 'companies', 'other_jobs'] as const) : [])
    .map(whole)
    .filter((one) => one.code !== 'other_jobs' || one.present);
  const byCode = new Map([jobs, companies, ...others].map((one) => [one.code, one]));
  // Of two targets for one indicator, the later commitment's counts.
  for (const target of label.targets) {
    const { code, places } = target;
    const own = measurementOf(followed, code, day, places);
    // A target is never set against other companies than those of its own definition and places.
    const alike = [code, localCodes.get(code) ?? '']
      .flatMap((key) => byCode.get(key) ?? [])
      .filter((one) => haveSameValues(one, own));
    for (const one of alike) byCode.set(one.code, indicatorOf(one.code, one.name, one, target));
    if (alike.some((one) => one.code === code)) continue;
    const key = places.length > 0 ? `${code}_in_perimeter` : code;
    byCode.set(key, indicatorOf(key, withPlaces(target.name, places), own, target));
  }
  // Growth before a target's own label is no progress towards it.
  if (followed.earlierStart)
    for (const one of byCode.values()) byCode.set(one.code, { ...one, progress: null });
  const all = [...byCode.values()];
  const [local, rest] = [all.slice(0, 2), all.slice(2)];
  const isShown = ({ code, target }: IndicatorProgress): boolean =>
    target
      ? !local.some((one) => one.target && one.target.commitmentId === target.commitmentId)
      : !localCodes.has(code);
  return {
    labelSlug: label.slug,
    earlierStart: followed.earlierStart ?? null,
    name: directory?.name ?? null,
    champions:
      directory?.champions ??
      figuresFor(directory?.declared ?? [], { latest: yearOf(day), raised: 0 }).champions,
    since: label.since,
    year: yearOf(day),
    source: directory === null ? 'none' : directory.declared ? 'spreadsheet' : 'directory',
    url: directory?.url ?? null,
    readOn: directory?.readOn ?? null,
    formerly: formerlyOf(followed, jobs, day),
    lacksDates: directory?.organisations.some((one) => !one.hasDates) ?? false,
    jobs: byCode.get(jobs.code) ?? jobs,
    companies: byCode.get(companies.code) ?? companies,
    indicators: [...local, ...rest.filter(isShown)],
    allIndicators: [...rest, ...local],
  };
}
