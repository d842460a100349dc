import { z } from 'zod';
import { closingHourFault } from '#intake/public.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import { parseHour } from '#kit/dates/parse-hour.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import { firstIssueIfLarge } from '#kit/formats/bounded-json.ts';
import { allItems, isFile, questionnaireShape } from '#kit/questionnaire/definition.ts';
import { publishable } from '#kit/questionnaire/editor/edits.ts';
import {
  type BlockTopic,
  blockTopics,
  type CallContent,
  measureKeys,
  type SourceRef,
} from '../../model/call-content.rules.ts';
import { type ScoringFault, scoringFaults } from './call-scoring.rules.ts';
import { type RuleFault, ruleFaults } from './contradictions.rules.ts';

const said = z
  .object({ fr: z.string().min(1), en: z.string().nullish() })
  .transform(({ fr, en }) => ({ fr, en: en || fr }));
const key = z.string().regex(/^[a-z0-9-]{1,60}$/);
const partialDate = z.string().refine(isPartialDate).nullable();
export const cited = z.array(z.object({ ref: z.string(), mark: z.enum(['S', 'P', 'I', '?']) })).min(1);
const shapeOfValue = z.object({ value: z.number(), active: z.boolean(), sources: cited });
const rule = z.object({
  key,
  variants: z.array(key),
  measure: z.enum(measureKeys),
  needs: z.enum(['at_least', 'at_most', 'is']),
  values: z.array(shapeOfValue).min(1),
  says: said,
});
const workedCase = z.object({
  key,
  says: said,
  variant: key,
  declared: z.partialRecord(z.enum(measureKeys), z.number().nonnegative()),
  broken: z.array(key),
  unknown: z.array(key),
});
const variant = z.object({
  key,
  name: said,
  isLabel: z.boolean(),
  abroad: z.boolean().default(false),
  given: z.int().nonnegative().nullable(),
  sources: cited,
});
/** Years, months or days: bounded, since a published one is added to dates for good. */
const years = z.int().positive().max(999).nullable();
const fact = z.object({ key, date: partialDate, said, sources: cited });

const blocks = z.enum(Object.keys(blockTopics) as BlockTopic[]).nullish();
const scale = z.object({ min: z.number(), max: z.number(), step: z.number().positive() });
const score = z.number().nullable().default(null);

/** The addresses of the site under `/appels/` that no edition may take. */
const taken = ['nouveau', 'brouillons'];

/** A call file as it is written: sources once, each item naming its own by `ref`. */
export const callFile = z.object({
  slug: key.refine((slug) => !taken.includes(slug)),
  version: z.int().positive(),
  name: said,
  kind: z.enum(['permanent', 'dated']),
  opens: partialDate,
  closes: partialDate,
  closesAt: z.string().transform(parseHour).pipe(z.string()).nullish(),
  numerusClausus: z.int().positive().nullable(),
  territory: said,
  regulation: said.nullable().default(null),
  scale: scale.nullable().default(null),
  threshold: score,
  expertises: z.array(z.string().min(1)).default([]),
  parameters: z.object({
    oneSignatoryPerStructure: z.enum(['yes', 'no']).nullable(),
    completenessMonths: years,
    validityYears: years,
    confirmationYears: years,
    replyDays: years.optional(),
    summaryFirst: z.boolean().default(false),
    outsideAdvice: z.boolean().nullish(),
    selfSignUp: z.boolean().nullish(),
    monthlyMeetings: z.boolean().nullish(),
    auditReportDays: years.optional(),
    visitReplyDays: years.optional(),
    validUntil: partialDate.default(null),
    ceilingKnown: z.boolean().default(true),
  }),
  variants: z.array(variant).default([]),
  rules: z.array(rule).default([]),
  cases: z.array(workedCase).default([]),
  effect: said.nullable().default(null),
  sources: z.record(z.string(), z.object({ name: z.string().min(1), url: z.url().nullable() })),
  criteria: z.array(
    z.object({
      key: z.string().regex(/^C[1-9]$/),
      name: said,
      looksAt: said,
      weight: z.int().min(1).max(100).nullable().default(null),
      threshold: score,
      guidance: said.nullable().default(null),
      sources: cited,
      questions: z.array(z.object({ key, ask: said, why: said, blocks, sources: cited })),
    }),
  ),
  indicators: z.array(
    z.object({
      key,
      criterion: z.string(),
      evidence: key.nullable(),
      name: said,
      definition: said,
      unit: said,
      sources: cited,
    }),
  ),
  pieces: z.array(z.object({ slot: key, name: said, why: said, sources: cited })),
  questionnaire: questionnaireShape.optional(),
  facts: z.array(fact),
  conflicts: z.array(fact),
  unknowns: z.array(fact),
});
export type CallFile = z.output<typeof callFile>;

/** An edition ready to be added: the columns of `label.edition` and its content, sources written out in full. */
export interface ReadEdition
  extends Pick<CallFile, 'slug' | 'version' | 'name' | 'kind' | 'opens' | 'closes' | 'numerusClausus'> {
  readonly content: CallContent;
}

/** What is wrong with a call file, and where: a path such as `criteria.0.questions.1.key`. */
export interface CallFault {
  readonly code:
    | 'SHAPE'
    | 'UNKNOWN_SOURCE'
    | 'UNKNOWN_CRITERION'
    | 'KEY_TWICE'
    | 'PERMANENT_CLOSES'
    | 'CLOSES_BEFORE_OPENING'
    | 'CLOSING_HOUR'
    | 'NO_EFFECT'
    | 'QUESTIONNAIRE'
    | RuleFault['code']
    | ScoringFault['code'];
  readonly at: string;
  readonly obtained?: RuleFault['obtained'];
}

const faultsMax = 1000;

/**
 * Reads a call as data (LBL-01: adding an edition needs no release). Every fault at once: shape first, then sources that
 * the file does not name, indicators of no criterion, keys used twice, a permanent call that closes (LBL-02), a later version that
 * does not say what it changes, weights and thresholds that cannot hold together (`scoringFaults`), rules that contradict themselves or their worked cases (`ruleFaults`).
 */
export function readCallFile(value: unknown): Result<ReadEdition, CallFault> {
  const parsed = callFile.safeParse(value, firstIssueIfLarge(value));
  if (!parsed.success) {
    return refuse(
      ...parsed.error.issues
        .slice(0, faultsMax)
        .map((issue): CallFault => ({ code: 'SHAPE', at: issue.path.join('.') })),
      ...unfinishedScoringFaults(value),
    );
  }
  const file = parsed.data;
  const faults: CallFault[] = [...unknownSources(file), ...unknownCriteria(file), ...keysTwice(file)];
  if (file.kind === 'permanent' && file.closes !== null)
    faults.push({ code: 'PERMANENT_CLOSES', at: 'closes' });
  if (file.opens !== null && file.closes !== null && latest(file.closes) < file.opens)
    faults.push({ code: 'CLOSES_BEFORE_OPENING', at: 'closes' });
  const closesOn = file.closes !== null && isPlainDate(file.closes) ? file.closes : null;
  if (closingHourFault({ closesOn, closesAt: file.closesAt }))
    faults.push({ code: 'CLOSING_HOUR', at: 'closesAt' });
  if (file.version > 1 && file.effect === null) faults.push({ code: 'NO_EFFECT', at: 'effect' });
  const content = contentOf(file);
  faults.push(...questionnaireFaults(file));
  faults.push(...scoringFaults(content), ...ruleFaults(content));
  if (faults.length > 0) return refuse(...faults.slice(0, faultsMax));
  const { slug, version, name, kind, opens, closes, numerusClausus } = file;
  return ok({ slug, version, name, kind, opens, closes, numerusClausus, content });
}

const scored = callFile.shape.criteria.element.pick({ key: true, weight: true, threshold: true });
const scoring = callFile.pick({ scale: true, threshold: true }).extend({ criteria: z.array(scored).max(9) });
const weights = z.object({ criteria: z.array(scored.omit({ threshold: true })).max(9) });

/** A draft that still lacks something else is already told of weights, a scale or thresholds that do not agree. */
function unfinishedScoringFaults(value: unknown): ScoringFault[] {
  const whole = scoring.safeParse(value, firstIssueIfLarge(value)).data;
  if (whole) return scoringFaults(whole);
  const criteria = (weights.safeParse(value, firstIssueIfLarge(value)).data?.criteria ?? []).map((one) => ({
    ...one,
    threshold: null,
  }));
  return scoringFaults({ criteria, scale: null, threshold: null });
}

/** « 2014 » ends after every day of 2014. */
const latest = (date: string): string => `${date}~`;

type CitedByKey = { readonly sources: z.output<typeof cited> };

function contentOf(file: CallFile): CallContent {
  const full = <T extends CitedByKey>(one: T): Omit<T, 'sources'> & { sources: SourceRef[] } => ({
    ...one,
    sources: one.sources.map(({ ref, mark }) => ({
      ...(file.sources[ref] ?? { name: ref, url: null }),
      mark,
    })),
  });
  return {
    ...(file.closesAt && { closesAt: file.closesAt }),
    territory: file.territory,
    regulation: file.regulation,
    scale: file.scale,
    threshold: file.threshold,
    expertises: file.expertises,
    parameters: file.parameters,
    criteria: file.criteria.map((one) => ({ ...full(one), questions: one.questions.map(full) })),
    indicators: file.indicators.map(full),
    pieces: file.pieces.map(full),
    ...questionnaireOf(file),
    variants: file.variants.map(full),
    rules: file.rules.map((one) => ({ ...one, values: one.values.map(full) })),
    cases: file.cases,
    effect: file.effect,
    facts: file.facts.map(full),
    conflicts: file.conflicts.map(full),
    unknowns: file.unknowns.map(full),
  };
}

/** Without what the editor could put back. */
function questionnaireOf({ questionnaire }: CallFile): Pick<CallContent, 'questionnaire'> {
  if (!questionnaire) return {};
  const { items, rules, lastKey } = questionnaire;
  return { questionnaire: { items, rules, lastKey } };
}

/** Files are asked for as pieces, which can be explained or waived. */
function questionnaireFaults({ questionnaire }: CallFile): CallFault[] {
  if (!questionnaire) return [];
  const checked = publishable(questionnaire, [], 'fr');
  return [
    ...(checked.ok ? [] : checked.refusals.map((one) => one.text ?? '')),
    ...questionnaire.items.filter(isFile).map((one) => one.label.fr),
  ].map((at) => ({ code: 'QUESTIONNAIRE', at }));
}

function unknownSources(file: CallFile): CallFault[] {
  const questions = file.criteria.flatMap((one) => one.questions);
  const all: (CitedByKey & { key?: string; slot?: string })[] = [
    ...file.criteria,
    ...questions,
    ...file.indicators,
    ...file.pieces,
    ...file.variants,
    ...file.rules.flatMap((one) => one.values.map((value) => ({ ...value, key: one.key }))),
    ...file.facts,
    ...file.conflicts,
    ...file.unknowns,
  ];
  return all.flatMap((one) =>
    one.sources
      .filter(({ ref }) => !(ref in file.sources))
      .map(({ ref }) => ({ code: 'UNKNOWN_SOURCE' as const, at: `${one.key ?? one.slot}: ${ref}` })),
  );
}

function unknownCriteria(file: CallFile): CallFault[] {
  const known = new Set(file.criteria.map((one) => one.key));
  return file.indicators
    .filter((one) => !known.has(one.criterion))
    .map((one) => ({ code: 'UNKNOWN_CRITERION', at: `${one.key}: ${one.criterion}` }));
}

function keysTwice(file: CallFile): CallFault[] {
  const lists: string[][] = [
    file.criteria.map((one) => one.key),
    file.criteria.flatMap((one) => one.questions.map((question) => question.key)),
    file.indicators.map((one) => one.key),
    file.pieces.map((one) => one.slot),
    file.variants.map((one) => one.key),
    file.rules.map((one) => one.key),
    file.cases.map((one) => one.key),
    file.questionnaire ? allItems(file.questionnaire).map((one) => one.key) : [],
  ];
  return lists.flatMap((keys) => {
    const firstRanks = new Map(keys.map((one, rank) => [one, rank] as const).reverse());
    return keys
      .filter((one, rank) => firstRanks.get(one) !== rank)
      .map((one) => ({ code: 'KEY_TWICE' as const, at: one }));
  });
}

interface Cited {
  readonly sources: readonly SourceRef[];
}

/** The file that reads as this edition (`readCallFile`): what somebody starts from to write another version of it. */
export function callFileOf({ content, ...edition }: ReadEdition): Readonly<Record<string, unknown>> {
  const sources = new Map<string, { readonly ref: string; readonly source: Omit<SourceRef, 'mark'> }>();
  const cite = <T extends Cited>(one: T) => ({
    ...one,
    sources: one.sources.map(({ name, url, mark }) => {
      const key = `${name} ${url}`;
      const known = sources.get(key) ?? { ref: `source-${sources.size + 1}`, source: { name, url } };
      sources.set(key, known);
      return { ref: known.ref, mark };
    }),
  });
  const { parameters, cases, effect, territory, ...lists } = citedLists(content, cite);
  return inReadingOrder({
    ...{ ...edition, effect, territory, parameters },
    sources: Object.fromEntries([...sources.values()].map(({ ref, source }) => [ref, source])),
    ...lists,
    cases,
  }) as Readonly<Record<string, unknown>>;
}

const first =
  'slug key slot criterion version name fr en kind opens closes closesAt numerusClausus territory regulation says ask looksAt weight threshold guidance scale expertises variants measure needs values value active effect parameters sources criteria rules cases'.split(
    ' ',
  );

/** The database keeps keys in an order of its own: a person reads what a thing is called first, and French before English. */
export function inReadingOrder(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(inReadingOrder);
  if (typeof value !== 'object' || value === null) return value;
  const rank = (key: string): number => (first.includes(key) ? first.indexOf(key) : first.length);
  const entries = Object.entries(value).sort(([a], [b]) => rank(a) - rank(b));
  return Object.fromEntries(entries.map(([key, one]) => [key, inReadingOrder(one)]));
}

function citedLists(content: CallContent, cite: <T extends Cited>(one: T) => unknown) {
  return {
    ...content,
    criteria: content.criteria.map((one) => cite({ ...one, questions: one.questions.map(cite) })),
    indicators: content.indicators.map(cite),
    pieces: content.pieces.map(cite),
    variants: content.variants.map(cite),
    rules: content.rules.map((one) => ({ ...one, values: one.values.map(cite) })),
    facts: content.facts.map(cite),
    conflicts: content.conflicts.map(cite),
    unknowns: content.unknowns.map(cite),
  };
}
