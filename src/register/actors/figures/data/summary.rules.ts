import type { Said } from '#kit/base/i18n.ts';
import type { Cents } from '#kit/base/money.ts';
import { addMonths, lastDay } from '#kit/dates/calendar.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';
import {
  type CompanyFact,
  type FactContent,
  type FactReport,
  type FactsByType,
  type FactType,
  isYearly,
  isYearTotal,
  measures,
} from './fact.rules.ts';
import { type FactsWithWords, type Figure, raisedToDate } from './figures.rules.ts';
import { latestHeadcount } from './latest-headcount.rules.ts';

export interface FactTotal {
  /** The sum of the amounts known in euros; null when there is none. A minimum unless `isComplete`. */
  readonly euroCents: Cents | null;
  readonly count: number;
  readonly undisclosed: number;
  /** In another currency, with no equivalent in euros. */
  readonly foreign: number;
  readonly isComplete: boolean;
  /** The stated total to date on which it rests, where that gives more than the rounds. */
  readonly stated?: Figure;
  /** The known grants and loans that this stated total may include. */
  readonly aidCents?: Cents | null;
}

/** Adds up facts of one type, such as `facts.round`. */
export function totalOf(facts: readonly CompanyFact[]): FactTotal {
  const known = facts.map((one) => one.euroCents).filter((cents) => cents !== null);
  const lacking = facts.filter((one) => one.euroCents === null && !one.inYearTotal);
  const undisclosed = lacking.filter((one) => one.cents === null).length;
  return {
    euroCents: known.length === 0 ? null : known.reduce((sum, one) => sum + one, 0n),
    count: facts.length,
    undisclosed,
    foreign: lacking.length - undisclosed,
    isComplete: facts.length > 0 && lacking.length === 0,
  };
}

function statedDay({ readOn, period }: Figure): string {
  return readOn < lastDay(period) ? readOn : lastDay(period);
}

/** The stated total to date, if their dates do not show that this round came later, and it is of the round's year or too small to hold it. */
export function totalToCompare(facts: FactsWithWords, round: FactContent): Cents | null {
  const stated = facts[raisedToDate];
  if (stated?.content.is !== 'money' || round.type !== 'round' || !round.euroCents || isYearTotal(round))
    return null;
  const isSameYear = round.date.slice(0, 4) === stated.period.slice(0, 4);
  const mayLackIt = isSameYear || round.euroCents > stated.content.cents;
  return mayLackIt && earliestDay(round.date) <= statedDay(stated) ? stated.content.cents : null;
}

/** How the answer to "does this total include the round?" is stored. Null without one. */
export function beyondTotalOf(answer: string | undefined, total: Cents): Cents | null {
  return answer === 'yes' ? 0n : answer === 'no' ? total : null;
}

/** What the team said of a round. That it is left out of a total says nothing about another total. */
export function isInTotal(
  round: FactContent & Partial<Pick<CompanyFact, 'repeats'>>,
  total: Cents,
): boolean | null {
  const said = [round, ...(round.repeats ?? [])].find(
    (one) => one.beyondTotal === 0n || one.beyondTotal === total,
  );
  return said ? said.beyondTotal === 0n : null;
}

/** The stated total that may or may not include this round. One that the rounds add up to exactly includes them. */
export function totalInDoubt(
  facts: FactsWithWords,
  round: FactContent,
  allRounds: Cents | null,
): Cents | null {
  const total = totalToCompare(facts, round);
  return total === null || total === allRounds || isInTotal(round, total) !== null ? null : total;
}

/** The rounds that come on top of the stated total although their dates do not show it. */
export function roundsBeyondTotal(facts: FactsWithWords): CompanyFact[] {
  return facts.round.filter((one) => {
    const total = totalToCompare(facts, one);
    return total !== null && isInTotal(one, total) === false;
  });
}

/**
 * All that a company has raised, until `day` if given: its rounds, or a stated total to date plus the later rounds if that is more.
 * A round that may be part of the stated total is not added to it, unless the team said that it is no part of it: until the team
 * answers, the total is a minimum.
 */
export function totalRaised(facts: FactsWithWords, day?: string): FactTotal {
  const rounds = day === undefined ? facts.round : facts.round.filter((one) => earliestDay(one.date) <= day);
  const ofRounds = totalOf(rounds);
  const stated = facts[raisedToDate];
  if (stated?.content.is !== 'money') return ofRounds;
  const [statedOn, beyond] = [statedDay(stated), roundsBeyondTotal(facts)];
  if (day !== undefined && day < statedOn) return ofRounds;
  const later = totalOf(rounds.filter((one) => earliestDay(one.date) > statedOn || beyond.includes(one)));
  const { cents } = stated.content;
  const euroCents = cents + (later.euroCents ?? 0n);
  const isSettled = rounds.every((one) => totalInDoubt(facts, one, ofRounds.euroCents) === null);
  if (euroCents <= (ofRounds.euroCents ?? 0n))
    return { ...ofRounds, isComplete: ofRounds.isComplete && isSettled };
  const aids = [...facts.grant, ...facts.debt].filter(
    (one) => earliestDay(one.date) <= statedOn && (one.euroCents ?? 0n) <= cents,
  );
  return {
    ...later,
    euroCents,
    count: rounds.length,
    isComplete: isSettled && (later.count === 0 || later.isComplete),
    stated,
    aidCents: totalOf(aids).euroCents,
  };
}

/** Whether `totalRaised` lacks on this day a later stated total, which gives more than all the rounds. */
export function isStatedAfter(facts: FactsWithWords, day: string): boolean {
  const stated = facts[raisedToDate];
  return stated !== undefined && day < statedDay(stated) && totalRaised(facts).stated !== undefined;
}

/** Whether `totalRaised` counts the rounds in place of a lower stated total. */
export function roundsExceedStated(facts: FactsWithWords): boolean {
  const stated = facts[raisedToDate]?.content;
  const ofRounds = totalOf(facts.round).euroCents ?? 0n;
  return stated?.is === 'money' && stated.cents < ofRounds && totalRaised(facts).euroCents === ofRounds;
}

export interface LatestFigures {
  /** Of the latest year known, however old: `number` people, or a `bracket`, in the year `date`. */
  readonly headcount: CompanyFact | null;
  readonly turnover: CompanyFact | null;
  /** Since the company was founded. */
  readonly raised: FactTotal;
}

export function latestOf(facts: FactsByType): LatestFigures {
  return {
    headcount: latestHeadcount(facts),
    turnover: facts.turnover.at(-1) ?? null,
    raised: totalRaised(facts),
  };
}

/** How long a fact describes the present. Accounts are filed up to a year after closing, hence two years. */
export const freshMonths = 24;

/**
 * The last day on which the fact is known to have held. A lasting state, such as an open office, held when its source was
 * published, or read if the source has no date.
 */
function knownOn(fact: FactReport): string {
  const own = lastDay(fact.date);
  if (isYearly(fact.type) || fact.type === 'valuation') return own;
  const told = lastDay(fact.source.published ?? fact.readOn);
  return told.localeCompare(own) > 0 ? told : own;
}

/** Whether the fact is too old to describe the company on this day. A deal and a closed office are history, and never stale. */
export function isStale(fact: CompanyFact, day: string): boolean {
  if (measures[fact.type] === 'deal' || fact.until !== null) return false;
  const agreeing = fact.repeats.filter((one) => one.number === fact.number && one.cents === fact.cents);
  return [fact, ...agreeing].every((one) => addMonths(knownOn(one), freshMonths) < day);
}

/** The latest fact of a type on this day, stale or not. A yearly figure counts once its year has begun. */
export function latestFact(facts: FactsByType, type: FactType, day: string): CompanyFact | null {
  return facts[type].findLast((one) => earliestDay(one.date) <= day) ?? null;
}

/** The same for a dated report: a stale fact is unknown. */
export function currentFact(facts: FactsByType, type: FactType, day: string): CompanyFact | null {
  const latest = latestFact(facts, type, day);
  return latest === null || isStale(latest, day) ? null : latest;
}

export function openOffices(facts: FactsByType, day: string): CompanyFact[] {
  return facts.office.filter(
    (one) => earliestDay(one.date) <= day && (one.until === null || earliestDay(one.until) > day),
  );
}

export interface StatusDefinition {
  readonly code: string;
  readonly name: Said;
  readonly definition: Said;
  readonly url: string;
  readonly dollarCents: Cents;
  /** Whether the valuation must exceed the threshold, rather than reach it. */
  readonly strict: boolean;
  readonly survivesFall: boolean;
  readonly endsWhenListed: boolean;
}

const billion = 100_000_000_000n;

export const statusDefinitions: readonly StatusDefinition[] = [
  {
    code: 'unicorn-next40',
    name: { fr: 'Licorne (Next40, 2021)', en: 'Unicorn (Next40, 2021)' },
    definition: {
      fr: 'Valorisée à plus d’un milliard de dollars, et non cotée.',
      en: 'Valued at more than one billion dollars, and not publicly listed.',
    },
    url: 'https://medinsoft.com/2020/11/appel-a-candidatures-de-la-mission-french-tech-pour-la-deuxieme-edition-de-french-tech-120-et-next-40',
    dollarCents: billion,
    strict: true,
    survivesFall: false,
    endsWhenListed: true,
  },
  {
    code: 'unicorn-dealroom',
    name: { fr: 'Licorne (Dealroom)', en: 'Unicorn (Dealroom)' },
    definition: {
      fr: 'A atteint un milliard de dollars de valorisation, même si celle-ci a baissé depuis.',
      en: 'Reached a valuation of one billion dollars, even if it has fallen since.',
    },
    url: 'https://knowledge.dealroom.co/knowledge/entities?hsLang=en',
    dollarCents: billion,
    strict: false,
    survivesFall: true,
    endsWhenListed: false,
  },
];

export interface StatusPeriod {
  readonly from: PartialDate;
  readonly until: PartialDate | null;
}

/** When a company held a status. Only valuations in dollars count, since nothing is converted. */
export function statusPeriods(facts: FactsByType, status: StatusDefinition): StatusPeriod[] {
  const events = [
    ...facts.valuation.filter((one) => one.currency === 'USD'),
    ...(status.endsWhenListed ? [...facts.listed, ...facts.exit.filter((one) => one.kind === 'ipo')] : []),
  ].sort((a, b) => a.date.localeCompare(b.date));
  const periods: { from: PartialDate; until: PartialDate | null }[] = [];
  let [valued, listed] = [false, false];
  for (const [index, { type, date, cents, number }] of events.entries()) {
    if (type === 'valuation')
      valued = (valued && status.survivesFall) || (cents ?? 0n) >= status.dollarCents + BigInt(status.strict);
    else listed = type === 'exit' || number === 1;
    if (events[index + 1]?.date === date) continue;
    const open = periods.at(-1)?.until === null ? periods.at(-1) : undefined;
    if (valued && !listed && !open) periods.push({ from: date, until: null });
    if (open && (!valued || listed)) open.until = date;
  }
  return periods;
}
