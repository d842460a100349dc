// Which of a company's facts, in a list's next version, correct those of the earlier ones.
import { plainWords } from '#kit/base/text.ts';
import {
  type FactContent,
  type FactReport,
  isYearTotal,
  measures,
} from '#register/actors/figures/data/fact.rules.ts';
import { areNear, areNearDates } from '#register/actors/figures/data/same-thing.rules.ts';

export interface EarlierList {
  readonly importIds: readonly string[];
  /** By id, the companies to which it gave a fact that stands. */
  readonly names: ReadonlyMap<string, string>;
  /** The `dealKeys` of its confidential deals, which a renamed row would otherwise publish for a new company. */
  readonly hiddenDeals?: ReadonlySet<string>;
}

/** A renamed row is taken for a deal if it has its date and amount, or its year and the first word of its company's name. */
export function dealKeys(
  company: string,
  { type, date, cents }: Pick<FactContent, 'type' | 'date' | 'cents'>,
): string[] {
  return [`${type} ${date} ${cents}`, `${type} ${date.slice(0, 4)} ${plainWords(company).split(' ')[0]}`];
}

/** A deal that the earlier versions had, and this one has not. */
export interface DroppedDeal {
  readonly company: string;
  readonly fact: FactReport;
  /** Its withdrawal is suggested. It is not for a year before the file's first, nor where a row of the company is in error. */
  readonly isSuggested: boolean;
}

export function isDeal(fact: FactContent): boolean {
  return measures[fact.type] === 'deal' && !isYearTotal(fact);
}

const yearMs = 365 * 24 * 3600 * 1000;

/**
 * For two deals that have neither the same date nor the same amount. It is under 2, so that any pair that has one comes first.
 * A near date or a near amount alone is enough only if the earlier deal is `isMissing`.
 */
function nearness(a: FactContent, b: FactContent, isMissing: boolean): number {
  const yearsApart = Math.abs(Date.parse(a.date) - Date.parse(b.date)) / yearMs;
  if (yearsApart >= 1) return 0;
  const isNearAmount =
    areNear(a.euroCents, b.euroCents) || (a.currency === b.currency && areNear(a.cents, b.cents));
  const signs = Number(areNearDates(a.date, b.date)) + Number(isNearAmount);
  const isOtherStage = a.kind !== null && b.kind !== null && a.kind !== b.kind;
  return signs >= (isMissing && !isOtherStage ? 1 : 2) ? (signs + 1 - yearsApart) / 2 : 0;
}

/** From 0, for another fact. Two deals a year apart or more must agree on both their amount and their stage. */
function closeness(a: FactContent, b: FactContent, isMissing: boolean): number {
  const isSameDate = a.date === b.date;
  if (!isDeal(a) || !isDeal(b))
    return Number(
      a.type === b.type && a.kind === b.kind && isSameDate && a.city === b.city && a.country === b.country,
    );
  const isSameAmount = a.cents !== null && a.cents === b.cents;
  if (a.type !== b.type) return Number(isSameDate && isSameAmount);
  const isSameStage = a.kind !== null && a.kind === b.kind;
  const isNear = Math.abs(Date.parse(a.date) - Date.parse(b.date)) < yearMs;
  if (!isSameDate && !(isSameAmount && (isNear || isSameStage))) return nearness(a, b, isMissing);
  return 2 * Number(isSameDate) + 2 * Number(isSameAmount) + Number(isSameStage);
}

/** Each fact of a company is compared with each other, up to this many pairs. */
const pairsMax = 250_000;

/**
 * By position in the file, the outdated fact that a new one corrects. The closest pairs are made first.
 * `isMissing`: the fact stands, and the file would have it if its list still did.
 */
export function corrections<Old extends FactContent>(
  outdated: readonly Old[],
  added: ReadonlyMap<number, FactContent>,
  isMissing: (fact: Old) => boolean,
): Map<number, Old> {
  const paired = new Map<number, Old>();
  if (outdated.length * added.size > pairsMax) return paired;
  const free = new Set(outdated);
  const pairs = outdated
    .flatMap((old) => {
      const missing = isMissing(old);
      return [...added].map(([position, fact]) => ({ old, position, score: closeness(old, fact, missing) }));
    })
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score);
  for (const { old, position } of pairs)
    if (!paired.has(position) && free.delete(old)) paired.set(position, old);
  return paired;
}
