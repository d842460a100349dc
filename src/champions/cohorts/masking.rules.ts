// A snapshot keeps the confidentiality of its day. This applies today's.
import type { Confidentiality } from '#register/public.ts';
import type { FactName } from '../metrics/catalogue.rules.ts';
import { type Measure, measurerOf, type Reference, readsFact } from '../metrics/measure.rules.ts';
import type { Criterion } from '../rule-sets/rule-set.rules.ts';
import type { Measured } from '../selection/run.rules.ts';

/**
 * A snapshot does not say which facts a measure came from. So one that may have read a fact that is confidential today is masked,
 * unless today's public facts give the same value; it then cites their sources.
 */
function maskedMeasure(
  fact: FactName,
  frozen: Measure,
  reference: Reference,
  { confidential, publicFacts }: Confidentiality,
): Measure {
  const usedNoFact = frozen.value === null && frozen.sources === undefined;
  const read = fact === 'headcount' ? { ...reference, year: frozen.year ?? reference.year } : reference;
  if (frozen.confidential || usedNoFact || !confidential.some((one) => readsFact(fact, read, one)))
    return frozen;
  const today = measurerOf(fact, reference)({ facts: publicFacts, activeFrom: null, activeUntil: null });
  const isSame =
    today.value === frozen.value &&
    today.gap === frozen.gap &&
    today.year === frozen.year &&
    (!frozen.range || today.range?.low === frozen.range.low);
  if (!isSame) return { ...frozen, confidential: true };
  // The frozen range, or its absence, decided the result.
  const { range: _range, ...cited } = today;
  return frozen.range ? { ...cited, range: frozen.range } : cited;
}

/** Values are kept, so the decisions stay the same; `traceOf` removes those marked confidential. */
export function maskedToday(
  companies: readonly Measured[],
  reference: Reference,
  byActor: ReadonlyMap<string, Confidentiality>,
): Measured[] {
  return companies.map((company) => {
    const own = byActor.get(company.id);
    if (!own) return company;
    const frozen = Object.entries(company.measures) as [FactName, Measure][];
    const measures = frozen.map(([fact, one]) => [fact, maskedMeasure(fact, one, reference, own)]);
    return { ...company, measures: Object.fromEntries(measures) };
  });
}

/** Masks the criteria on a column that the company has since declared confidential in a survey. */
export function withoutConfidentialColumns(
  companies: readonly Measured[],
  criteria: readonly Criterion[],
  byActor: ReadonlyMap<string, readonly string[]>,
): Measured[] {
  return companies.map((company) => {
    const keys = byActor.get(company.id);
    if (!keys) return company;
    const masked = criteria.flatMap(({ fact, test }) => {
      const measure = company.measures[fact];
      return measure && test && keys.includes(test.key) ? [[fact, { ...measure, confidential: true }]] : [];
    });
    return { ...company, measures: { ...company.measures, ...Object.fromEntries(masked) } };
  });
}
