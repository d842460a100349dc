import { z } from 'zod';
import { apiFields } from '#kit/api/fields.ts';
import type { Field } from '#kit/fields/field.ts';
import { formName } from '#kit/fields/form.ts';
import { factFields, fieldsOfType } from '#register/actors/company-facts/fields.rules.ts';
import { factAsGiven, type GivenFact, givenFact } from '#register/actors/company-facts/read-fact.rules.ts';
import { publicSource } from '#register/actors/core/source-name.rules.ts';
import { codesOf } from '#register/actors/core/vocabulary.rules.ts';
import {
  type CompanyFact,
  dealKindOf,
  type FactContent,
  type FactReport,
  type FactsByType,
  type FactType,
  factTypes,
  isYearTotal,
  measures,
  reportsOf,
} from '#register/actors/figures/data/fact.rules.ts';
import { sourceShape } from '#register/observatory/open-data/api-schemas.rules.ts';
import { markShape, sourceInput } from './shapes.rules.ts';

export const factTypeShape = z.enum(codesOf(factTypes));
const api = apiFields(factFields, 'everybody');

export const factRecord = z.object({
  id: z.uuid(),
  territory: z.string(),
  actorId: z.uuid(),
  type: factTypeShape,
  ...api.record,
  counted: z.boolean().describe('False when another fact reports the same thing: leave it out of totals'),
  disputed: z.boolean(),
  fromFigures: z.boolean().describe('Entered as the figure of an indicator'),
  source: sourceShape,
  mark: markShape,
  readOn: z.iso.date(),
});
export type FactRecord = z.output<typeof factRecord>;

export const factPatch = z.strictObject({ ...api.patch, source: sourceInput.optional() });
export const newFact = factPatch.extend(api.created);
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

export function factRecordOf(
  { id, actorId, report, counted }: FactRow,
  territory: string,
  isTeam: boolean,
): FactRecord {
  const { type, number } = report;
  const values = {
    ...report,
    kind: dealKindOf(report),
    yearTotal: isYearTotal(report),
    number: number !== null && measures[type] === 'share' ? number / 100 : number,
    parties: report.parties.map((one) => one.name),
  };
  return {
    id,
    territory,
    actorId,
    type,
    ...api.valuesOf(values, isTeam),
    counted,
    disputed: report.disputed,
    fromFigures: report.fromFigures,
    source: isTeam ? report.source : publicSource(report.source),
    mark: report.mark,
    readOn: report.readOn,
  };
}

/** The API's name for each name in a form of this type. */
export function factFieldNames(type: FactType): Record<string, string> {
  return Object.fromEntries(fieldsOfType(type).map((field) => [formName(field), apiName(field)]));
}

function apiName({ key }: Field): string {
  return api.names[key] ?? key;
}

/** The fields that were given a value and that this type of fact does not have. The form does not ask for them. */
export function unusedFields(type: FactType, input: Partial<FactInput>): string[] {
  const used: readonly Field[] = fieldsOfType(type);
  const given = new Map<string, unknown>(Object.entries(input));
  return Object.values(factFields)
    .filter((field) => !used.includes(field))
    .map(apiName)
    .filter((name) => !['', 'false'].includes(String(given.get(name) ?? '')));
}

function formText(field: Field, texts: readonly string[]): string {
  if (field.many) return texts.map((one) => `${one} ;`).join(' ');
  const [text = ''] = texts;
  // With three decimals, a number would be read as thousands.
  return field.type === 'number' ? text.replace(/\.\d{3}$/, '$&0') : text;
}

/** A stored fact, or a new one, with these changes. What they leave out stays as the fact's own form holds it. */
export function changedFact(
  type: FactType,
  before: FactContent | null,
  input: Partial<FactInput>,
): GivenFact {
  const given = api.textsOf(input);
  const wasTotal = before !== null && isYearTotal(before);
  // A year's total has no kind, so either one replaces the other.
  const clearsKind = given.yearTotal?.[0] === 'yes' || wasTotal;
  const staysTotal = wasTotal && !given.kind?.[0];
  const texts: Readonly<Record<string, readonly string[]>> = {
    ...(clearsKind && { kind: [] }),
    ...(staysTotal && { yearTotal: ['yes'] }),
    // The equivalent in euros belongs to the amount that it came with.
    ...((given.cents || given.currency) && { euroCents: [] }),
    ...given,
  };
  const changes = new Map(
    fieldsOfType(type).flatMap((field) => {
      const changed = texts[field.key];
      return changed ? [[formName(field), formText(field, changed)] as const] : [];
    }),
  );
  const held = before && factAsGiven(before);
  return givenFact((name) => changes.get(name) ?? held?.[name] ?? '');
}
