// The network on one day: its territories, its totals and its medians. The page, the JSON and the CSV all show this.

import type { Said } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { hasEnded, hasSuccessor, isMember, type LabelStart, type NetworkRow } from '#label/public.ts';
import {
  isHeadline,
  measure as measureAll,
  measuredDay,
  type PlaceAbroad,
  perimeterOf,
} from '#register/public.ts';
import { isListedWithoutLabel, labelsOfTerritory } from '../members/label-on-day.rules.ts';
import type { Listing } from '../model/listing.rules.ts';
import { isStale, type Member, yearOf } from '../model/member.rules.ts';
import { memberFigures } from '../model/series.rules.ts';
import { type Definition, type Measure, measures, type Total } from '../model/summary.rules.ts';
import { measurableOf } from '../model/territory-totals.rules.ts';
import {
  type Figures,
  latestJobs,
  minimumJobs,
  shownTotals,
  sumOf,
  usualYear,
  wholeTotals,
  type Years,
  type YearValue,
} from '../model/totals.rules.ts';
import { nationalLevels } from '../progress/national.rules.ts';
import type { TerritoryProgress } from '../progress/progress.rules.ts';
import { type PastYear, withResult } from './past-year.rules.ts';

/** A member, a label that no member is linked to, or both. */
export interface Territory {
  /** Its label's slug, or else its member's id. */
  readonly key: string;
  readonly name: Said;
  readonly member: Member | null;
  readonly label: NetworkRow | null;
  readonly departments: readonly string[];
  readonly abroad: PlaceAbroad | null;
  /** What counts in the territory. */
  readonly figures: Figures;
  readonly directoryFigures: Figures;
  /** Without headcount brackets, as files give it under `jobs`. */
  readonly exactJobs: Total | null;
  readonly isStale: boolean;
  /** In a past year: it joined later, so that year's results do not count it. */
  readonly isLater?: boolean | undefined;
}

export interface NationalTotal {
  /** Null when no territory has the figure. */
  readonly value: number | null;
  /** How many territories have it. */
  readonly territories: number;
  /** How many further listings of one SIREN were left out. */
  readonly duplicates: number;
  /** How many organisations have a figure, where their territories say. */
  readonly known: number | null;
  readonly figureYears: Total['figureYears'];
  readonly definitions: Definition[];
  /** Among the territories that have it. */
  readonly median: number | null;
  /** How many organisations count at the lower end of a bracket, if any. */
  readonly inBrackets?: number;
}

export interface Network {
  readonly day: string;
  readonly years: Years;
  /** Its jobs and companies are those of a past year's results. */
  readonly followsResults: boolean;
  /** Those that have funds raised, latest first. */
  readonly raisedYears: readonly number[];
  readonly territories: readonly Territory[];
  readonly totals: Readonly<Record<Measure, NationalTotal>>;
  /** Of the whole directories. */
  readonly directoryTotals: Network['totals'];
  readonly exactJobs: NationalTotal;
  /** Companies that cannot be told from another territory's: those without a SIREN, and those that a spreadsheet counts. */
  readonly withoutSiren: number;
}

export interface Question {
  readonly day: string;
  readonly today: string;
  /** The year of the figures, if one was asked for. */
  readonly year: number | null;
  /**
   * `labels`: every label that may have been held that day, even past its term, and no territory without one.
   * `results`: the network, and the members whose label has ended.
   */
  readonly scope: 'network' | 'labels' | 'results';
}

/** A count has no year of its own, whichever is asked for: a directory is dated by its reading, and a cohort by its own date. */
function datedFigures(member: Member | null, years: Years, select: typeof shownTotals): Figures {
  const readOn = member?.readAt ? civilDay(member.readAt) : null;
  return memberFigures(member, years, (all) =>
    select(all).map((total) => {
      const date = total.date ?? readOn;
      if (total.year !== null || date === null) return total;
      return { ...total, date, figureYears: { first: yearOf(date), last: yearOf(date) } };
    }),
  );
}

function median(values: readonly number[]): number | null {
  const sorted = values.toSorted((a, b) => a - b);
  const [low, high] = [sorted[Math.ceil(sorted.length / 2) - 1], sorted[Math.floor(sorted.length / 2)]];
  return low === undefined || high === undefined ? null : (low + high) / 2;
}

function territoryShareOf(
  listing: Listing,
  total: Total,
  { content, readAt, addedAt }: Member,
): YearValue | null {
  const [readOn, year] = [civilDay(readAt ?? addedAt), total.year ?? 0];
  const { companies, jobs, funds } = measureAll(
    [measurableOf(listing)],
    perimeterOf(content?.parts?.perimeter ?? []),
    year ? measuredDay(year, readOn) : readOn,
  );
  if (total.measure === 'companies') return companies.length > 0 ? { year, value: 1 } : null;
  if (total.measure === 'raised')
    return funds.has(year) ? { year, value: Number(funds.get(year)?.cents) } : null;
  return (
    jobs.years && {
      year: jobs.years.last,
      value: jobs.minimum ?? 0,
      ...(jobs.inBrackets > 0 && { isLowerBound: true }),
    }
  );
}

/** What a listing brought to its territory's total. */
function shareOf(listing: Listing, total: Total, member: Member): YearValue | null {
  if (total.definition === 'declared') return null;
  if (total.definition.startsWith('territory_')) return territoryShareOf(listing, total, member);
  const year = total.year ?? 0;
  if (total.measure === 'jobs') return (total.inBrackets ? minimumJobs : latestJobs)(listing, year);
  if (total.measure === 'champions' && !listing.isChampion) return null;
  const value = total.measure === 'raised' ? listing.raised[year] : 1;
  return value === undefined ? null : { year, value };
}

/** A company counts once, with its most recent figure, and the higher of two for one year. */
function nationalTotal(
  territories: readonly Territory[],
  measure: Measure,
  shared: readonly (readonly Listing[])[],
): NationalTotal {
  const byMember = new Map(
    territories.flatMap(({ member, figures }) =>
      member && figures[measure] ? [[member.id, { member, total: figures[measure] }]] : [],
    ),
  );
  const totals = territories.flatMap(({ figures }) => figures[measure] ?? []);
  const repeated = shared.flatMap((listings) =>
    listings
      .flatMap((listing) => {
        const own = byMember.get(listing.memberId);
        return (own && shareOf(listing, own.total, own.member)) ?? [];
      })
      .sort((a, b) => b.year - a.year || b.value - a.value)
      .slice(1),
  );
  const inBrackets =
    sumOf(totals.map((one) => one.inBrackets ?? 0)) - repeated.filter((one) => one.isLowerBound).length;
  const values = totals.map((one) => one.value);
  const known = totals.flatMap((one) => one.known ?? []);
  const years = totals.flatMap(({ figureYears }) =>
    figureYears ? [figureYears.first, figureYears.last] : [],
  );
  return {
    value: totals.length === 0 ? null : sumOf([...values, ...repeated.map((one) => -one.value)]),
    territories: totals.length,
    duplicates: repeated.length,
    known: known.length === 0 ? null : sumOf(known) - repeated.length,
    figureYears: years.length === 0 ? null : { first: Math.min(...years), last: Math.max(...years) },
    definitions: [...new Set(totals.map((one) => one.definition))].sort(),
    median: median(values),
    ...(inBrackets > 0 && { inBrackets }),
  };
}

interface Pair extends Pick<Territory, 'member' | 'label' | 'isLater'> {
  /** In a past year: what its results count for this territory. */
  readonly result?: TerritoryProgress | undefined;
}

/** Of two labels that a territory holds at once, that of its member, or else the later. */
function eachTerritoryOnce(pairs: readonly Pair[], starts: readonly LabelStart[]): Pair[] {
  const bySlug = new Map(pairs.map((one) => [one.label?.slug, one]));
  return pairs.filter((pair) => {
    if (pair.member || pair.result) return true;
    const own = labelsOfTerritory(starts, pair.label?.slug ?? null).flatMap(
      ({ slug }) => bySlug.get(slug) ?? [],
    );
    return (own.find((one) => one.member || one.result) ?? own.at(-1) ?? pair) === pair;
  });
}

/** A member that is linked to a label is there while the label is. Any other, but an applicant, is there from the day it was added. */
function pairsOf(
  members: readonly Member[],
  labels: readonly NetworkRow[],
  { day, scope }: Question,
  starts: readonly LabelStart[],
): Pair[] {
  const byLabel = new Map(members.map((one) => [one.labelSlug, one]));
  const succeeded = new Set(starts.filter((one) => hasSuccessor(one, day)).map((one) => one.slug));
  const labelled = labels
    .map((label) => ({ label, member: byLabel.get(label.slug) ?? null }))
    .filter(({ label, member }) => !label.isFictitious || (member !== null && scope !== 'labels'))
    .filter(({ label, member }) => {
      if (scope === 'labels') return true;
      // A predecessor is a member until its successors have figures.
      if (succeeded.has(label.slug)) return member !== null;
      return member ? scope === 'results' || !hasEnded(label) : isMember(label.standing);
    });
  const others = members.filter((one) => scope !== 'labels' && isListedWithoutLabel(one, day));
  return [
    ...(scope === 'network' ? eachTerritoryOnce(labelled, starts) : labelled),
    ...others.map((member) => ({ member, label: null })),
  ];
}

/** The territories of that year's results, then those that joined later with figures of their own for it. */
function pairsOfYear(present: readonly Pair[], past: PastYear, starts: readonly LabelStart[]): Pair[] {
  const labels = new Map(past.labels.map((one) => [one.slug, one]));
  const counted = past.subjects.map(({ label: { slug }, member = null }): Pair => {
    const result = past.progress.territories.get(slug);
    return {
      member,
      label: labels.get(slug) ?? null,
      result: result?.source === 'none' ? undefined : result,
    };
  });
  const ids = new Set(counted.map((one) => one.member?.id));
  const years = { latest: past.year, raised: past.year };
  const later = present.filter(
    ({ member }) =>
      member &&
      !ids.has(member.id) &&
      !past.leftOut.has(member.id) &&
      Object.values(memberFigures(member, years)).some((one) => one?.year),
  );
  return [...eachTerritoryOnce(counted, starts), ...later.map((one) => ({ ...one, isLater: true }))];
}

function territoryOf(
  { member, label, isLater, result }: Pair,
  question: Question,
  years: Years,
  starts: readonly LabelStart[],
): Territory {
  const name =
    member?.name ?? starts.find((one) => one.slug === label?.slug)?.territoryName ?? result?.name ?? '';
  return {
    key: label?.slug ?? result?.labelSlug ?? member?.id ?? '',
    name: label && (name === '' || question.scope === 'labels') ? label.title : { fr: name, en: name },
    member,
    label,
    departments: label?.departments.length ? label.departments : (member?.content?.departments ?? []),
    abroad: label?.abroad ?? member?.content?.abroad ?? null,
    figures: withResult(datedFigures(member, years, shownTotals), result),
    directoryFigures: datedFigures(member, years, wholeTotals),
    exactJobs: memberFigures(member, years, (all) => all.totals).jobs,
    isStale: member !== null && isStale(member, question.today),
    isLater,
  };
}

/** The results' own total, with what the territories that joined later add to it. */
function pastTotal(
  territories: readonly Territory[],
  measure: 'jobs' | 'companies',
  shared: readonly (readonly Listing[])[],
  { progress }: PastYear,
): NationalTotal {
  const all = nationalTotal(territories, measure, shared);
  const counted = nationalTotal(
    territories.filter((one) => !one.isLater),
    measure,
    shared,
  );
  const { total } = nationalLevels(progress, measure);
  return total ? { ...all, value: sumOf([total.value, all.value ?? 0, -(counted.value ?? 0)]) } : all;
}

const collator = new Intl.Collator('fr');

/** `labels` are those that may be held on the question's day; `shared` has the listings of each repeated SIREN. */
export function networkOf(
  members: readonly Member[],
  labels: readonly NetworkRow[],
  shared: readonly (readonly Listing[])[],
  question: Question,
  starts: readonly LabelStart[],
  past: PastYear | null,
): Network {
  const present = pairsOf(members, labels, question, starts);
  const pairs = past ? pairsOfYear(present, past, starts) : present;
  const raised = present
    .flatMap(({ member }) => [
      ...new Set([...(member?.content?.totals ?? []), ...(member?.series?.totals ?? [])]),
    ])
    .filter((one) => one.measure === 'raised');
  const latest = question.year ?? yearOf(question.day);
  const years = { latest, raised: question.year ?? usualYear(raised, latest) };
  const territories = pairs
    .map((pair) => territoryOf(pair, question, years, starts))
    .sort((a, b) => collator.compare(a.name.fr, b.name.fr));
  // Worked out when first read: the results' page needs one of these totals at most.
  const totalsOf = memoize(
    (all: readonly Territory[]) =>
      Object.fromEntries(
        measures.map((measure) => [
          measure,
          past && all === territories && (measure === 'jobs' || measure === 'companies')
            ? pastTotal(all, measure, shared, past)
            : nationalTotal(all, measure, shared),
        ]),
      ) as Network['totals'],
  );
  const directories = territories.map((one) => ({ ...one, figures: one.directoryFigures }));
  return {
    day: question.day,
    followsResults: past !== null,
    years,
    raisedYears: [...new Set(raised.flatMap((one) => one.year ?? []))].sort((a, b) => b - a),
    territories,
    get totals() {
      return totalsOf(territories);
    },
    get directoryTotals() {
      return totalsOf(directories);
    },
    exactJobs: nationalTotal(territories.map(withExactJobs), 'jobs', shared),
    withoutSiren: sumOf(
      territories.map(
        ({ member, figures }) => member?.content?.withoutSiren ?? figures.companies?.value ?? 0,
      ),
    ),
  };
}

/** With the figures that files have always given: the whole directory, without brackets. */
export function withExactJobs(territory: Territory): Territory {
  return { ...territory, figures: { ...territory.directoryFigures, jobs: territory.exactJobs } };
}

/** Whether a total covers enough companies to be a key figure. One that a spreadsheet declares covers all of its territory's. */
export function isKeyFigure({ territories, totals }: Network, measure: Measure): boolean {
  const { known, value, inBrackets } = totals[measure];
  if (known === null) return true;
  if (inBrackets && value === 0) return false;
  const declared = territories.filter(({ figures }) => figures[measure]?.known === null);
  return isHeadline(measure === 'raised' ? 'round' : 'headcount', {
    known: known + sumOf(declared.map(({ figures }) => figures.companies?.value ?? 0)),
    companies: totals.companies.value || (totals.organisations.value ?? 0),
  });
}

export function membersIn({ territories }: Network): Member[] {
  return territories.flatMap((one) => one.member ?? []);
}

/** The sources that a spreadsheet named for the figures that are shown. */
export function declaredSources({ figures }: Territory): string[] {
  return [...new Set(measures.flatMap((measure) => figures[measure]?.source ?? []))];
}
