import { z } from 'zod';
import { centsAsNumber, decimalEuros } from '#kit/base/money.ts';
import { factAsGiven, type GivenFact, givenFact } from '../company-facts/read-fact.rules.ts';
import { codesOf } from '../core/vocabulary.rules.ts';
import {
  type CompanyFact,
  type FactContent,
  type FactReport,
  type FactsByType,
  type FactType,
  factKinds,
  factTypes,
  hasParties,
  isAmount,
  kindsOf,
  measures,
  reportsOf,
} from '../figure-data/fact.rules.ts';
import { sourceShape } from '../open-data/api-schemas.rules.ts';
import { markShape, sourceInput, text } from './shapes.rules.ts';

export const factTypeShape = z.enum(codesOf(factTypes));
const cents = z.int().min(0).nullable();

const editable = {
  date: z.string().describe('A year, a month or a day: 2025, 2025-03, 2025-03-31'),
  until: text.describe('When an office closed'),
  kind: z
    .enum(codesOf(factKinds))
    .nullable()
    .describe('Of a round or an exit. A year_total includes the rounds of its year'),
  amountCents: cents.describe('In hundredths of the currency; null when undisclosed'),
  currency: text.describe('ISO 4217; EUR by default'),
  euroCents: cents.describe('Null for another currency whose equivalent the source does not give'),
  number: z
    .number()
    .nullable()
    .describe('People for a headcount, a percentage for a share, 1 or 0 for yes or no'),
  country: text.describe('Of an office, ISO 3166-1'),
  city: text,
  parties: z.array(z.string()).describe('Investors, lenders, buyers or shareholders'),
  separate: z.boolean().describe('Not another report of a deal of the same date'),
  confidential: z.boolean(),
  note: text,
};

export const factRecord = z.object({
  id: z.uuid(),
  territory: z.string(),
  actorId: z.uuid(),
  type: factTypeShape,
  ...editable,
  counted: z.boolean().describe('False when another fact reports the same thing: leave it out of totals'),
  disputed: z.boolean(),
  fromFigures: z.boolean().describe('Entered as the figure of an indicator, and corrected there'),
  source: sourceShape,
  mark: markShape,
  readOn: z.iso.date(),
});
export type FactRecord = z.output<typeof factRecord>;

export const factPatch = z
  .strictObject({ ...editable, parties: editable.parties.nullable(), source: sourceInput })
  .partial();
export type FactInput = z.output<typeof factPatch> & { actorId: string; type: FactType };

export interface FactRow {
  readonly id: string;
  readonly actorId: string;
  readonly report: FactReport;
  readonly counted: boolean;
}

export function factRows(actorId: string, facts: FactsByType | undefined): FactRow[] {
  const rowsOf = (fact: CompanyFact): FactRow[] =>
    reportsOf(fact).map((one) => ({ id: one.report.id, actorId, ...one }));
  return Object.values(facts ?? {}).flatMap((ofType) => ofType.flatMap(rowsOf));
}

export function factRecordOf({ id, actorId, report, counted }: FactRow, territory: string): FactRecord {
  const { type, number } = report;
  return {
    id,
    territory,
    actorId,
    type,
    date: report.date,
    until: report.until,
    kind: report.kind,
    amountCents: centsAsNumber(report.cents),
    currency: report.currency,
    euroCents: centsAsNumber(report.euroCents),
    number: number !== null && measures[type] === 'share' ? number / 100 : number,
    country: report.country,
    city: report.city,
    parties: report.parties.map((one) => one.name),
    separate: report.separate,
    confidential: report.confidential,
    note: report.note,
    counted,
    disputed: report.disputed,
    fromFigures: report.fromFigures,
    source: report.source,
    mark: report.mark,
    readOn: report.readOn,
  };
}

/** The fields that were given and that this type of fact does not have. The form does not ask for them. */
export function unusedFields(type: FactType, input: Partial<FactInput>): string[] {
  const isOffice = measures[type] === 'place';
  const uses = {
    until: isOffice,
    country: isOffice,
    city: isOffice,
    kind: Object.keys(kindsOf(type)).length > 0,
    amountCents: isAmount(type),
    currency: isAmount(type),
    euroCents: isAmount(type),
    number: !isAmount(type) && !isOffice,
    parties: hasParties(type),
    separate: measures[type] === 'deal',
  };
  return codesOf(uses).filter((name) => !uses[name] && !['', 'false'].includes(String(input[name] ?? '')));
}

/** A stored fact, or a new one, with these changes. What they leave out stays as the fact's own form holds it. */
export function changedFact(
  type: FactType,
  before: FactContent | null,
  input: Partial<FactInput>,
): GivenFact {
  const { amountCents, euroCents, currency, number, parties } = input;
  const amount = (cents: number | null | undefined): string | null | undefined =>
    typeof cents === 'number' ? decimalEuros(BigInt(cents)) : cents;
  // With three decimals, a number would be read as thousands.
  const count = typeof number === 'number' ? String(number).replace(/\.\d{3}$/, '$&0') : number;
  // The equivalent in euros belongs to the amount that it came with.
  const isSameAmount = amountCents === undefined && currency === undefined && euroCents === undefined;
  const changes = {
    ...input,
    value: isAmount(type) ? amount(amountCents) : count,
    euros: isSameAmount ? undefined : (amount(euroCents) ?? null),
    parties: parties === null ? null : parties?.map((name) => `${name} ;`).join(' '),
  };
  const held = before && factAsGiven(before);
  return givenFact((field) => {
    const value = changes[field];
    if (value === undefined) return held?.[field] ?? '';
    return value === true ? 'yes' : value || '';
  });
}
