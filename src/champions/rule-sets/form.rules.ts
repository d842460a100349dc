// A criterion from the answers of its row in a form, and the answers that show a stored one.
import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Objection } from '#kit/http/objection.ts';
import { type Field, isOrdered } from '#register/public.ts';
import type { Operator, Reading } from '../evaluator/condition.rules.ts';
import {
  type FactName,
  isYear,
  metricKeys,
  metricOf,
  metrics,
  splitFact,
  type Unit,
} from '../metrics/catalogue.rules.ts';
import { fieldCriterion, testedField } from './field-criteria.rules.ts';
import type { Criterion } from './rule-set.rules.ts';
import { parseTestedValues, testedValuesText } from './tested-values.rules.ts';
import { parseThreshold, thresholdText } from './threshold.rules.ts';

export interface FactAnswers {
  /** A metric's key. In a criterion, also `field:<key>`. */
  readonly fact: string;
  readonly period: string;
}

export interface CriterionAnswers extends FactAnswers {
  readonly op: Operator;
  readonly value: string;
  readonly alternative: Criterion['alternative'];
  readonly source: string;
  readonly rival: string;
  readonly rivalSource: string;
  readonly unknown: boolean;
  readonly blankFails: boolean;
}

function faultsOf(...results: Result<unknown, Objection>[]): Objection[] {
  return results.flatMap((one) => (one.ok ? [] : one.refusals));
}

export function factOf({ fact, period }: FactAnswers): Result<FactName, Objection> {
  const key = metricKeys.find((one) => one === fact);
  if (!key) return refuse({ field: 'fact', code: 'UNKNOWN_FACT', text: fact });
  const [kind, field] = [metrics[key].period, 'period'];
  if (period === '') return !kind || kind === 'optional' ? ok(key) : refuse({ field, code: 'REQUIRED' });
  if (!kind) return refuse({ field, code: 'PERIOD_UNUSED' });
  const number = /^\d{1,4}$/.test(period) ? Number(period) : 0;
  if (kind === 'accounts' && (number < 2 || number > 10))
    return refuse({ field, code: 'COUNT_INVALID', text: '2–10' });
  if (number < 1 || number > (isYear(number) ? 2199 : 30)) return refuse({ field, code: 'PERIOD_INVALID' });
  return ok(`${key}:${number}` as const);
}

export function factAnswers(fact: FactName): FactAnswers {
  const { key, period } = splitFact(fact);
  return { fact: key, period: String(period ?? '') };
}

function thresholdsOf(
  answers: CriterionAnswers,
  unit: Unit,
  lang: Lang,
): Result<Reading[] | null, Objection> {
  const { value, source, rival, rivalSource, unknown } = answers;
  const first = parseThreshold('value', value, unit, lang);
  if (rival === '' && rivalSource === '') {
    if (unknown && value === '') return ok(null);
    return first.ok ? ok([{ value: first.value, source }]) : first;
  }
  const second = parseThreshold('rival', rival, unit, lang);
  const faults = faultsOf(first, second);
  if (source === '') faults.push({ field: 'source', code: 'SOURCES_DIFFER' });
  if (rivalSource === '' || rivalSource === source)
    faults.push({ field: 'rivalSource', code: 'SOURCES_DIFFER' });
  if (!first.ok || !second.ok || faults.length > 0) return refuse(...faults);
  return ok([
    { value: first.value, source },
    { value: second.value, source: rivalSource },
  ]);
}

function metricCriterionOf(answers: CriterionAnswers, lang: Lang): Result<Criterion, Objection> {
  const [fact, key] = [factOf(answers), metricKeys.find((one) => one === answers.fact)];
  if (!key) return refuse(...faultsOf(fact));
  const [{ op }, { unit }] = [answers, metrics[key]];
  const thresholds = thresholdsOf(answers, unit, lang);
  const faults = faultsOf(fact, thresholds);
  if (unit === 'yes_no' && op !== '=') faults.push({ field: 'op', code: 'EQUALS_ONLY' });
  if (!fact.ok || !thresholds.ok || faults.length > 0) return refuse(...faults);
  return ok({ fact: fact.value, op, thresholds: thresholds.value });
}

function fieldCriterionOf(answers: CriterionAnswers, field: Field, lang: Lang): Result<Criterion, Objection> {
  const { op, period, blankFails } = answers;
  const parsed = parseTestedValues(field, answers.value, lang);
  const value = parsed.ok ? parsed.value : null;
  const faults: Objection[] = [];
  if (op !== '=' && !isOrdered(field)) faults.push({ field: 'op', code: 'EQUALS_ONLY_FIELD' });
  else if (op !== '=' && Array.isArray(value)) faults.push({ field: 'op', code: 'EQUALS_ONLY_LIST' });
  if (period !== '') faults.push({ field: 'period', code: 'PERIOD_UNUSED' });
  if (!parsed.ok && answers.value !== '')
    faults.push({ field: 'value', code: 'FIELD_VALUE', text: parsed.refusals[0] });
  else if (value === null) faults.push({ field: 'value', code: 'REQUIRED' });
  if (faults.length > 0) return refuse(...faults);
  return ok(fieldCriterion({ key: field.key, type: field.type, op, value, blankFails }));
}

/** `fields`: those of the actors that a criterion may test. */
export function criterionOf(
  answers: CriterionAnswers,
  fields: readonly Field[],
  lang: Lang,
): Result<Criterion, Objection> {
  const { fact, alternative } = answers;
  const field = fields.find(({ key }) => fact === `field:${key}`);
  const read = field ? fieldCriterionOf(answers, field, lang) : metricCriterionOf(answers, lang);
  return read.ok && alternative ? ok({ ...read.value, alternative }) : read;
}

export function criterionAnswers(
  { fact, op, thresholds, test, alternative }: Criterion,
  fields: readonly Field[],
  lang: Lang,
): CriterionAnswers {
  const [first, second] = thresholds ?? [];
  const field = test && testedField(fields, test);
  const typed = (one?: Reading): string => (one ? thresholdText(one.value, metricOf(fact).unit, lang) : '');
  return {
    ...factAnswers(fact),
    op,
    value: typed(first),
    alternative,
    source: first?.source ?? '',
    rival: typed(second),
    rivalSource: second?.source ?? '',
    unknown: thresholds === null,
    blankFails: test?.blankFails ?? false,
    ...(test && {
      fact: `field:${test.key}`,
      period: '',
      op: test.op,
      value: field ? testedValuesText(field, test.value, lang) : '',
    }),
  };
}
