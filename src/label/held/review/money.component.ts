// Each forecast beside its outcome, with the gaps that a funder asks for.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { labelled } from '#kit/blocks/text.ts';
import { type Value, valueText } from '#kit/blocks/value.ts';
import { planBlockWords } from '../../candidature/plan/block-words.rules.ts';
import type { PlanProgress } from '../../model/progress.rules.ts';
import { progressSums } from '../project/sums.rules.ts';
import { reviewWords } from './messages.ts';
import { gapCells, type PlanReview, type ReviewBlock } from './rules.ts';

type Side = 'spending' | 'funding';

interface Line {
  readonly label: string;
  /** As it was filed, if a plan was. */
  readonly forecast: Value;
  readonly revised: Value;
  readonly outcome: Value;
  readonly isTotal?: boolean;
}

function lineOf(label: string, progress: PlanProgress, side: Side, year: number): Line {
  const sums = progressSums(progress, year);
  const [filed, revised, outcome] =
    side === 'spending' ? [sums.filed, sums.planned, sums.spent] : [sums.filedDue, sums.due, sums.received];
  return { label, forecast: progress.filed ? filed : revised, revised, outcome };
}

function gapTable(
  title: string,
  lines: readonly Line[],
  { year, accounts }: PlanReview,
  lang: Lang,
): ReviewBlock {
  const w = inLang(reviewWords, lang);
  const isRevised = lines.some(({ forecast, revised }) => forecast.amount !== revised.amount);
  const rows = lines.map(({ label, forecast, revised, outcome, isTotal = false }) => ({
    cells: [label, forecast, ...(isRevised ? [revised] : []), outcome, ...gapCells(forecast, outcome)],
    isTotal,
  }));
  return {
    kind: 'table',
    title,
    head: [planBlockWords.line[lang], ...(isRevised ? [w.filed, w.revised] : [w.forecast]), ...w.outcomeHead],
    rows,
    caveat: accounts.day < `${year}-12-31` ? w.notOver : undefined,
    note: w.moneyNote,
  };
}

/** A line with nothing filed, planned or paid in the year is left out. Null if no amount is known. */
function yearTable(side: Side, all: readonly Line[], review: PlanReview, lang: Lang): ReviewBlock | null {
  const w = inLang(reviewWords, lang);
  const { accounts, year } = review;
  const amounts = ({ forecast, revised, outcome }: Line): (number | null)[] =>
    [forecast, revised, outcome].map(({ amount }) => amount);
  if (!all.flatMap(amounts).some(Boolean)) return null;
  const total = { ...lineOf(planBlockWords.total[lang], accounts, side, year), isTotal: true };
  const { forecast, revised, outcome } = total;
  const isKnown = forecast.amount !== null && outcome.amount !== null;
  const say = forecast.amount === revised.amount ? w.against : w.againstFiled;
  const result = isKnown ? say(valueText(outcome, lang), valueText(forecast, lang)) : '';
  const lines = all.filter((line) => amounts(line).some((amount) => amount !== 0));
  return gapTable(labelled(w[side](year), result, lang), [...lines, total], review, lang);
}

export function withMark(label: string, mark: string | false | null): string {
  return mark ? `${label} (${mark})` : label;
}

export function spendingBlock(review: PlanReview, lang: Lang): ReviewBlock | null {
  const { accounts, year } = review;
  const lines = accounts.actions.map((one) =>
    lineOf(one.action.title, { ...accounts, actions: [one], funders: [] }, 'spending', year),
  );
  return yearTable('spending', lines, review, lang);
}

export function fundingBlock(review: PlanReview, lang: Lang): ReviewBlock | null {
  const w = inLang(reviewWords, lang);
  const { accounts, progress, year } = review;
  const withdrawn = progress.funders.flatMap(({ line, isWithdrawn }) => (isWithdrawn ? line.id : []));
  const cash = accounts.funders.filter(({ line }) => line.kind === 'cash');
  const byFunder = Map.groupBy(cash, ({ line }) =>
    withMark(line.funder || w.unnamed, withdrawn.includes(line.id) && w.withdrawn),
  );
  const lines = [...byFunder].map(([label, funders]) =>
    lineOf(label, { ...accounts, actions: [], funders }, 'funding', year),
  );
  return yearTable('funding', lines, review, lang);
}

/** From the second year on: the first has its totals in the other tables. */
export function yearsBlock(review: PlanReview, lang: Lang): ReviewBlock | null {
  const w = inLang(reviewWords, lang);
  const years = review.accounts.years.filter((year) => year <= review.year);
  const lines = (['spending', 'funding'] as const).flatMap((side) =>
    years.map((year) => lineOf(w[side](year), review.accounts, side, year)),
  );
  return years.length > 1 ? gapTable(w.years, lines, review, lang) : null;
}
