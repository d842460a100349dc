import { codesOf } from '../../core/vocabulary.rules.ts';
import { type CompanyFact, type FactReport, type FactsByType, factTypes } from './fact.rules.ts';
import { SameThingIndex } from './same-thing.rules.ts';
import { netOfRounds } from './year-total.rules.ts';

const marks = 'SPI?';

/**
 * A known amount comes first, then the best mark, the known end of an office, a public report, the most precise date, the latest
 * reading and the last entered.
 */
function byPreference(a: FactReport, b: FactReport): number {
  return (
    Number(a.euroCents === null) - Number(b.euroCents === null) ||
    Number(a.cents === null) - Number(b.cents === null) ||
    marks.indexOf(a.mark) - marks.indexOf(b.mark) ||
    Number(a.until === null) - Number(b.until === null) ||
    Number(a.confidential) - Number(b.confidential) ||
    b.date.length - a.date.length ||
    b.readOn.localeCompare(a.readOn) ||
    b.rank - a.rank
  );
}

function byDate(a: FactReport, b: FactReport): number {
  if (a.date === b.date) return a.rank - b.rank;
  return a.date < b.date ? -1 : 1;
}

export const noFacts: FactsByType = Object.fromEntries(
  codesOf(factTypes).map((type) => [type, [] as readonly CompanyFact[]]),
) as FactsByType;

type Counted = FactReport & { repeats: readonly FactReport[] };

/** Shared, since caches hold every fact and few have repeats. */
const noRepeats: readonly FactReport[] = [];

/** Not a spread: V8 may give each spread copy a hidden class of its own. */
function countedCopy(report: FactReport): Counted {
  return {
    id: report.id,
    type: report.type,
    date: report.date,
    until: report.until,
    kind: report.kind,
    cents: report.cents,
    currency: report.currency,
    euroCents: report.euroCents,
    number: report.number,
    country: report.country,
    city: report.city,
    separate: report.separate,
    beyondTotal: report.beyondTotal,
    confidential: report.confidential,
    note: report.note,
    mark: report.mark,
    readOn: report.readOn,
    rank: report.rank,
    fromFigures: report.fromFigures,
    importId: report.importId,
    disputed: report.disputed,
    parties: report.parties,
    source: report.source,
    repeats: noRepeats,
  };
}

/** Groups the reports of one company, so that each thing counts once. */
export function countOnce(reports: readonly FactReport[]): FactsByType {
  const counted: Partial<Record<FactReport['type'], Counted[]>> = {};
  const index = new SameThingIndex<Counted>();
  const repeats = new Map<Counted, FactReport[]>();
  const sorted = reports.toSorted(byPreference);
  const lastOfType = new Map(sorted.map((one) => [one.type, one]));
  for (const report of sorted) {
    const same = index.find(report);
    if (same) {
      const others = repeats.get(same) ?? [];
      repeats.set(same, others);
      others.push(report);
      continue;
    }
    const fact = countedCopy(report);
    const ofType = counted[report.type] ?? [];
    counted[report.type] = ofType;
    ofType.push(fact);
    // Indexing is the costly part, and most companies have one report of a type.
    if (lastOfType.get(report.type) !== report) index.add(fact);
  }
  for (const [fact, others] of repeats) fact.repeats = others.slice();
  // A copy takes no more room than its items: a list that grew has room for seventeen.
  const facts = { ...noFacts };
  for (const type of codesOf(factTypes)) facts[type] = counted[type]?.toSorted(byDate) ?? noFacts[type];
  facts.round = netOfRounds(facts.round);
  return facts;
}
