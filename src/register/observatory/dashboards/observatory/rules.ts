// Where a territory's companies came from, what became of them, and who raised funds. Who counts is decided as in `measure`.

import { sumCents } from '#kit/base/money.ts';
import { realOrAll } from '#kit/formats/fictitious.ts';
import { isClosedOn } from '#register/actors/core/closure.rules.ts';
import type { RelationType } from '#register/actors/core/vocabulary.rules.ts';
import { type FactsByType, isYearTotal } from '#register/actors/figures/data/fact.rules.ts';
import type { FactsWithWords } from '#register/actors/figures/data/figures.rules.ts';
import { isStatedAfter, totalRaised } from '#register/actors/figures/data/summary.rules.ts';
import {
  countsAsCompany,
  isActiveOn,
  isBasedHere,
  standingOf,
} from '#register/actors/figures/measure.rules.ts';
import type { MeasuredActor } from '#register/actors/figures/measured-figures.rules.ts';
import type { CountedPerimeter } from '#register/actors/places/in-perimeter.rules.ts';
import { startsAtFirstRound } from './first-round.rules.ts';

export const observatoryPath = '/acteurs/tableau/parcours';
export const sinceParameter = 'depuis';

export const originKeys = ['recherche', 'laboratoires', 'incubateurs', 'essaimage'] as const;
export type OriginKey = (typeof originKeys)[number];
export const outcomeKeys = ['actives', 'rachetees', 'fermees', 'parties'] as const;
export type OutcomeKey = (typeof outcomeKeys)[number];
export const fundingKeys = ['financees', 'age', 'levees-precoces', 'concentration'] as const;
export const figureKeys = [...originKeys, 'creees', ...outcomeKeys, ...fundingKeys] as const;
export type FigureKey = (typeof figureKeys)[number];

export interface CompanyLink {
  readonly fromId: string;
  readonly toId: string;
  readonly type: RelationType;
  readonly fromDate: string | null;
  readonly untilDate: string | null;
}

/** Companies said to be closed or bought, without the date that would record it. */
export interface UnrecordedOutcomes {
  readonly ids: readonly string[];
  /** The founding year of each one that the directory lacks, if it is known. */
  readonly unlisted: readonly (number | null)[];
  /** For a part of the directory: the whole of it has too many. */
  readonly isWholeLacking?: boolean;
}

export interface ObservatoryData {
  readonly organisations: readonly MeasuredActor[];
  /** Every public organisation. A link to any other is ignored. */
  readonly directory: readonly MeasuredActor[];
  readonly links: readonly CompanyLink[];
  /** Public ones, by id. */
  readonly facts: ReadonlyMap<string, FactsByType>;
  /** The ids of those that were once in the perimeter. */
  readonly onceHere: ReadonlySet<string>;
  readonly unrecorded: UnrecordedOutcomes;
  readonly perimeter: CountedPerimeter;
  readonly day: string;
  readonly since: number;
}

interface FundedCompany {
  readonly id: string;
  /** Null if no amount is known. */
  readonly cents: bigint | null;
  /** A source stated its total. */
  readonly isStated: boolean;
  /** Its age in years at each round, the first round first. */
  readonly ages: readonly number[];
  /** Its age is known, and nothing shows a round before its earliest known one. */
  readonly hasFirstRound: boolean;
}

interface Funding {
  /** The best funded first. */
  readonly companies: readonly FundedCompany[];
  readonly withAge: number;
  readonly medianAge: number | null;
  readonly datedRounds: number;
  readonly earlyRounds: number;
  readonly withAmount: number;
  readonly cents: bigint;
  /** Zero when too few companies are known to rank them. */
  readonly topCount: number;
  readonly topCents: bigint;
  /** How many companies have a stated total that is dated after the day, and so is missing from these figures. */
  readonly laterTotals: number;
}

export interface Observatory extends Pick<ObservatoryData, 'perimeter' | 'day' | 'since'> {
  /** Like the origins, it leaves out fictitious companies if some are real. */
  readonly active: number;
  /** The active companies, without the local sites of companies from elsewhere. */
  readonly basedHere: number;
  /** For each company's id, those of the organisations that it is linked to. */
  readonly origins: Readonly<Record<OriginKey, ReadonlyMap<string, ReadonlySet<string>>>>;
  readonly withOrigin: number;
  /** The active companies, large ones apart, that are partners of a large one today. */
  readonly withLargePartner: number;
  /** The ids of the companies founded in or after `since`. */
  readonly outcomes: Readonly<Record<OutcomeKey, readonly string[]>>;
  /** Active or not, and whenever they were founded. */
  readonly followed: number;
  readonly dated: number;
  readonly recordsClosures: boolean;
  /** So many closures or acquisitions are unrecorded that a survival rate would mislead. */
  readonly lacksOutcomes: boolean;
  readonly funding: Funding;
}

export const earlyAgeMax = 3;
/** With fewer companies, no age at the first round is published. */
const agesMin = 5;
const topCounts = [10, 3, 1];

function yearOf(date: string): number {
  return Number(date.slice(0, 4));
}

export function usualSince(day: string): number {
  return yearOf(day) - 10;
}

function originOf(type: RelationType, kind: string): OriginKey | null {
  if (type === 'spun_off_from') return kind === 'academic' ? 'recherche' : 'essaimage';
  if (type === 'incubated_by' || type === 'accelerated_by') return 'incubateurs';
  return type === 'partner_of' && kind === 'academic' ? 'laboratoires' : null;
}

function isActiveCompany(one: MeasuredActor, { perimeter, day }: ObservatoryData): boolean {
  return countsAsCompany(standingOf(one, perimeter)) && isActiveOn(one, day);
}

function readLinks(
  { links, day, directory }: ObservatoryData,
  companies: readonly MeasuredActor[],
): Pick<Observatory, 'origins' | 'withLargePartner'> & { subsidiaries: Set<string> } {
  const ends = new Set(links.flatMap(({ fromId, toId }) => [fromId, toId]));
  const linked = (all: readonly MeasuredActor[]): MeasuredActor[] =>
    ends.size === 0 ? [] : all.filter(({ id }) => ends.has(id));
  const kinds = new Map(linked(directory).map(({ id, kind }) => [id, kind]));
  const active = new Set(linked(companies).map(({ id }) => id));
  const origins: Record<OriginKey, Map<string, Set<string>>> = {
    recherche: new Map(),
    laboratoires: new Map(),
    incubateurs: new Map(),
    essaimage: new Map(),
  };
  const add = (id: string, type: RelationType, otherId: string): void => {
    const key = originOf(type, kinds.get(otherId) ?? '');
    if (key && active.has(id)) origins[key].set(id, (origins[key].get(id) ?? new Set<string>()).add(otherId));
  };
  const [subsidiaries, partners] = [new Set<string>(), new Set<string>()];
  const isLarge = (id: string): boolean => kinds.get(id) === 'large_company';
  for (const { fromId, toId, type, fromDate, untilDate } of links) {
    if (!kinds.has(fromId) || !kinds.has(toId) || (fromDate ?? '') > day) continue;
    add(fromId, type, toId);
    if (type === 'partner_of') add(toId, type, fromId);
    if (type === 'subsidiary_of' && !isClosedOn(untilDate, day)) subsidiaries.add(fromId);
    if (type === 'partner_of' && !isClosedOn(untilDate, day) && isLarge(fromId) !== isLarge(toId))
      partners.add(isLarge(fromId) ? toId : fromId);
  }
  return { origins, subsidiaries, withLargePartner: [...partners].filter((id) => active.has(id)).length };
}

function fundedCompany(
  { id, foundedOn }: MeasuredActor,
  facts: FactsWithWords | undefined,
  day: string,
): FundedCompany | null {
  if (!facts) return null;
  // A year's total stands for a round only if the year's known rounds leave something of it.
  const rounds = facts.round.filter((one) => one.date <= day && (!isYearTotal(one) || one.euroCents));
  const total = totalRaised(facts, day);
  const cents = total.euroCents || null;
  if (cents === null && rounds.length === 0) return null;
  const ages = foundedOn === null ? [] : rounds.map(({ date }) => yearOf(date) - yearOf(foundedOn));
  const isStated = total.stated !== undefined;
  if (ages.length === 0 || ages.some((age) => age < 0))
    return { id, cents, isStated, ages: [], hasFirstRound: false };
  return {
    id,
    cents,
    isStated,
    ages: ages.sort((a, b) => a - b),
    hasFirstRound: startsAtFirstRound(facts, rounds, day),
  };
}

function median(values: readonly number[]): number | null {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  const [low, high] = [sorted[Math.floor(middle)], sorted[Math.ceil(middle)]];
  return low === undefined || high === undefined ? null : (low + high) / 2;
}

/** How many companies stand for the champions until a selection is published: ten, or five if fewer than twenty have the figure. */
export function leadingCount(known: number): number {
  return known >= 20 ? 10 : 5;
}

function fundingOf(funded: readonly FundedCompany[], laterTotals: number): Funding {
  const companies = funded.toSorted((a, b) => Number(b.cents) - Number(a.cents));
  const amounts = companies.flatMap(({ cents }) => cents ?? []);
  const fromFirstRound = companies.filter((one) => one.hasFirstRound);
  const firstAges = fromFirstRound.flatMap(({ ages }) => ages[0] ?? []);
  const ages = fromFirstRound.flatMap((one) => one.ages);
  const topCount = topCounts.find((count) => count < amounts.length) ?? 0;
  return {
    companies,
    withAge: firstAges.length,
    medianAge: firstAges.length < agesMin ? null : median(firstAges),
    datedRounds: ages.length,
    earlyRounds: ages.filter((age) => age <= earlyAgeMax).length,
    withAmount: amounts.length,
    cents: sumCents(amounts),
    topCount,
    laterTotals,
    topCents: sumCents(amounts.slice(0, topCount)),
  };
}

function outcomeOf(
  one: MeasuredActor,
  { facts, day }: ObservatoryData,
  isSubsidiary: boolean,
  isHere: boolean,
): OutcomeKey {
  const wasSold = facts
    .get(one.id)
    ?.exit.some(({ kind, date }) => (kind === 'acquisition' || kind === 'buyout') && date <= day);
  if (wasSold || isSubsidiary) return 'rachetees';
  if (isClosedOn(one.closedOn, day)) return 'fermees';
  return isHere ? 'actives' : 'parties';
}

/** Up to one company in twenty moves a rate by five points at most. */
function lacksOutcomes({ unrecorded, since }: ObservatoryData, outcomes: Observatory['outcomes']): boolean {
  if (unrecorded.isWholeLacking) return true;
  const ended = new Set(unrecorded.ids);
  const misplaced = outcomes.actives.filter((id) => ended.has(id)).length;
  const absent = unrecorded.unlisted.filter((year) => year === null || year >= since).length;
  return (misplaced + absent) * 20 > outcomeKeys.reduce((sum, key) => sum + outcomes[key].length, 0);
}

export function observe(data: ObservatoryData): Observatory {
  const { perimeter, day, since, facts, onceHere } = data;
  const active = data.organisations.filter((one) => isActiveCompany(one, data));
  const real = realOrAll(active, (one) => one.isFictitious);
  const { origins, subsidiaries, withLargePartner } = readLinks(data, real);
  const outcomes: Record<OutcomeKey, string[]> = { actives: [], rachetees: [], fermees: [], parties: [] };
  const counts = { active: real.length, basedHere: 0, followed: 0, dated: 0, recordsClosures: false };
  let laterTotals = 0;
  const funded: FundedCompany[] = [];
  for (const one of data.organisations) {
    const standing = standingOf(one, perimeter);
    const isHere = countsAsCompany(standing);
    const hasLeft = standing === 'outside' && onceHere.has(one.id);
    if (!(isHere || hasLeft) || (one.foundedOn ?? '') > day) continue;
    counts.followed += 1;
    counts.dated += Number(one.foundedOn !== null);
    counts.recordsClosures ||= isClosedOn(one.closedOn, day);
    if (one.foundedOn !== null && yearOf(one.foundedOn) >= since)
      outcomes[outcomeOf(one, data, subsidiaries.has(one.id), isHere)].push(one.id);
    if (!isBasedHere(standing) || !isActiveOn(one, day)) continue;
    counts.basedHere += 1;
    const own = facts.get(one.id);
    if (own && isStatedAfter(own, day)) laterTotals += 1;
    const company = fundedCompany(one, own, day);
    if (company) funded.push(company);
  }
  const withOrigin = new Set(originKeys.flatMap((key) => [...origins[key].keys()])).size;
  return {
    perimeter,
    day,
    since,
    ...counts,
    origins,
    withOrigin,
    withLargePartner,
    outcomes,
    lacksOutcomes: lacksOutcomes(data, outcomes),
    funding: fundingOf(funded, laterTotals),
  };
}
