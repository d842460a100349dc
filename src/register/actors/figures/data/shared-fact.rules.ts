// A company's public fact as one site tells it to another: without its source, its parties or its note.
import { z } from 'zod';
import { compareTexts } from '#kit/cache/sorted-rows.ts';
import type { FactSource } from '../../core/actor.rules.ts';
import { noFacts } from './count-once.rules.ts';
import {
  type CompanyFact,
  type FactKind,
  type FactsByType,
  type FactType,
  factKinds,
  factTypes,
  measures,
} from './fact.rules.ts';
import { type FactsWithWords, type Figure, raisedToDate, raisedToDateCode } from './figures.rules.ts';
import { roundsBeyondTotal, totalOf, totalRaised } from './summary.rules.ts';

export const sharedDateShape = z.union([z.iso.date(), z.string().regex(/^\d{4}(-(0[1-9]|1[0-2]))?$/)]);
const amount = z.int().min(0).optional();

export const sharedFactShape = z.object({
  type: z.enum(Object.keys(factTypes) as FactType[]),
  date: sharedDateShape,
  readOn: z.iso.date(),
  until: sharedDateShape.optional(),
  kind: z.enum(Object.keys(factKinds) as FactKind[]).optional(),
  euroCents: amount,
  cents: amount.describe('In `currency`, where that is not the euro'),
  currency: z
    .string()
    .regex(/^[A-Z]{3}$/)
    .optional(),
  number: amount.describe('A share in hundredths of a per cent; 1 for yes and 0 for no'),
  country: z
    .string()
    .regex(/^[A-Z]{2}$/)
    .optional(),
  inYearTotal: z
    .literal(true)
    .optional()
    .describe('A round whose year has a total, of kind `year_total`, for the rest'),
});
export type SharedFact = z.output<typeof sharedFactShape>;

/** `facts` must hold no confidential one. Headcount and turnover are told by year, and grants are in no selection. */
export function sharedFacts(facts: FactsByType): SharedFact[] {
  return Object.values(facts)
    .flat()
    .filter(({ type }) => type !== 'headcount' && type !== 'turnover' && type !== 'grant')
    .map(({ type, date, readOn, until, kind, euroCents, cents, currency, number, country, inYearTotal }) => ({
      type,
      date,
      readOn,
      ...(until && { until }),
      ...(kind && { kind }),
      ...(euroCents !== null && { euroCents: Number(euroCents) }),
      ...(cents !== null && currency && currency !== 'EUR' && { cents: Number(cents), currency }),
      ...(number !== null && { number }),
      ...(country && { country }),
      ...(inYearTotal && { inYearTotal }),
    }));
}

export const sharedTotalShape = z.object({
  cents: z.int().min(0).describe('All that it raised, as its page gives it'),
  statedCents: z.int().min(0).describe('The stated total, without the later rounds'),
  period: sharedDateShape,
  readOn: z.iso.date(),
});
export type SharedTotal = z.output<typeof sharedTotalShape>;

/** Null unless a stated total gives more than the rounds. */
export function sharedTotal(facts: FactsWithWords): SharedTotal | null {
  const [stated, cents] = [facts[raisedToDate], totalRaised(facts).euroCents];
  if (stated?.content.is !== 'money' || cents === totalOf(facts.round).euroCents) return null;
  const { period, readOn } = stated;
  // The reader adds only the rounds that are dated after it.
  const statedCents = stated.content.cents + (totalOf(roundsBeyondTotal(facts)).euroCents ?? 0n);
  const total = { cents: Number(cents), statedCents: Number(statedCents), period, readOn };
  return sharedTotalShape.safeParse(total).data ?? null;
}

/** Adds another site's stated total to its facts, for `totalRaised`. */
export function withReceivedTotal(
  facts: FactsByType,
  total: SharedTotal | undefined,
  source: FactSource,
): FactsWithWords {
  if (!total) return facts;
  const stated: Figure = {
    id: raisedToDateCode,
    code: raisedToDateCode,
    period: total.period,
    content: { is: 'money', cents: BigInt(total.statedCents) },
    note: null,
    source,
    mark: 'S',
    readOn: total.readOn,
    rank: 0,
    confidential: false,
  };
  // Its own site has already added the rounds that the total leaves out.
  const round = facts.round.map((one) => ({ ...one, beyondTotal: 0n }));
  return { ...facts, round, [raisedToDate]: stated };
}

function receivedFact(fact: SharedFact, rank: number, source: FactSource): CompanyFact {
  const cents = fact.cents ?? fact.euroCents;
  return {
    id: String(rank),
    rank,
    type: fact.type,
    date: fact.date,
    until: fact.until ?? null,
    kind: fact.kind ?? null,
    cents: cents === undefined ? null : BigInt(cents),
    currency: cents === undefined ? null : (fact.currency ?? 'EUR'),
    euroCents: fact.euroCents === undefined ? null : BigInt(fact.euroCents),
    number: fact.number ?? null,
    country: fact.country ?? null,
    city: null,
    parties: [],
    separate: false,
    confidential: false,
    note: null,
    source,
    mark: 'S',
    readOn: fact.readOn,
    disputed: false,
    fromFigures: false,
    repeats: [],
    ...(fact.inYearTotal && { inYearTotal: true }),
  };
}

/** Another site's facts as the register's rules read them, with that site as their source. */
export function receivedFacts(told: readonly SharedFact[], source: FactSource): FactsByType {
  const facts = told
    .filter(
      (one) =>
        (measures[one.type] !== 'yes_no' && measures[one.type] !== 'share') || one.number !== undefined,
    )
    .map((one, rank) => receivedFact(one, rank, source))
    .sort((a, b) => compareTexts(a.date, b.date));
  return facts.length === 0
    ? noFacts
    : { ...noFacts, ...Object.fromEntries(Map.groupBy(facts, (one) => one.type)) };
}
