// A plan's money as blocks.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Block, Cell, Item, Row } from '#kit/blocks/block.ts';
import { exactValue, type Value, valueText } from '#kit/blocks/value.ts';
import { type FundingLine, isSecured, type Plan, type PlanAmount } from '../../model/plan.rules.ts';
import { planBlockWords } from './block-words.rules.ts';
import { fundingStateNames } from './state-names.rules.ts';
import { type Balance, centsWithoutYear, planSums, totalOf } from './sums.rules.ts';

/** A bar with more parts cannot be read, so the smallest share one. */
const partsMax = 7;

/** In characters. Beyond it, contributions in kind are counted and not listed, since the caveat follows each part of a long block. */
const inKindTextMax = 400;

interface Funder {
  readonly label: string;
  readonly note: string;
  readonly amounts: readonly PlanAmount[];
}

function stateText({ state, isStatedByTeam }: FundingLine, lang: Lang): string {
  const name = fundingStateNames[state][lang];
  return isStatedByTeam && isSecured({ state }) ? `${name}, ${planBlockWords.stated[lang]}` : name;
}

/** A funder's lines in cash, together where they have the same state. */
function cashFunders({ funding }: Plan, lang: Lang): Funder[] {
  const lines = funding
    .filter((line) => line.kind === 'cash')
    .map((line) => ({
      label: line.funder || planBlockWords.unnamed[lang],
      note: stateText(line, lang),
      amount: line.amount,
    }));
  const groups = Map.groupBy(lines, ({ label, note }) => `${label}\n${note}`);
  return [...groups.values()].flatMap((group) =>
    group.slice(0, 1).map(({ label, note }) => ({ label, note, amounts: group.map((one) => one.amount) })),
  );
}

/** The contributions in kind, and whether an amount is unknown. */
function moneyCaveat(plan: Plan, lang: Lang): string | undefined {
  const w = inLang(planBlockWords, lang);
  const lines = plan.funding.filter((line) => line.kind === 'in_kind');
  const inKind = lines.map((line) => {
    const value = totalOf([line.amount]);
    const amount = value.amount === null ? w.withoutFigure : valueText(value, lang);
    const details = [line.funder, amount, stateText(line, lang)].filter(Boolean).join(', ');
    return `${line.wording.replace(/\.$/, '') || w.unnamed} (${details})`;
  });
  const { gap, inKind: total } = planSums(plan);
  const listed = inKind.join(lang === 'fr' ? '\u00a0; ' : '; ');
  const counted = `${w.contributions(lines.length)} (${valueText(total, lang)})`;
  const sentences = [
    gap.precision === 'exact' ? '' : w.unknownAmounts,
    inKind.length > 0 ? w.inKind(listed.length > inKindTextMax ? counted : listed) : '',
  ];
  return sentences.filter(Boolean).join(' ') || undefined;
}

function hasMoney({ actions, funding }: Plan): boolean {
  return funding.length > 0 || actions.some((action) => totalOf([action.cost]).amount !== null);
}

function isAboveZero(value: Value): boolean {
  return (value.amount ?? 0) > 0;
}

/** Null unless the gap is below zero. */
function surplusOf(gap: Value): Value | null {
  if (gap.amount === null || gap.amount >= 0) return null;
  return { precision: gap.precision === 'exact' ? 'exact' : 'atLeast', amount: -gap.amount, unit: 'cents' };
}

export function summaryBlock(plan: Plan, lang: Lang): Block | null {
  const w = inLang(planBlockWords, lang);
  const { costs, gap, securedShare } = planSums(plan);
  if (costs.amount === null) return null;
  const surplus = surplusOf(gap);
  const items: Item[] = [{ label: w.overYears(plan.years.length), value: costs }];
  if (securedShare !== null) items.push({ label: w.secured, value: exactValue(securedShare, 'share') });
  if (isAboveZero(gap)) items.push({ label: w.toFind, value: gap, isHighlighted: true });
  if (surplus) items.push({ label: w.surplus, value: surplus });
  return { kind: 'figures', title: w.summary, items, note: w.note };
}

export function fundersBlock(plan: Plan, lang: Lang): Block | null {
  const w = inLang(planBlockWords, lang);
  const funders = cashFunders(plan, lang).toSorted(
    (one, other) => (totalOf(other.amounts).amount ?? 0) - (totalOf(one.amounts).amount ?? 0),
  );
  if (funders.length === 0) return null;
  const shown = funders.length > partsMax ? funders.slice(0, partsMax - 1) : funders;
  const rest = funders.slice(shown.length);
  const items: Item[] = shown.map(({ label, note, amounts }) => ({ label, note, value: totalOf(amounts) }));
  if (rest.length > 0)
    items.push({ label: w.otherFunders(rest.length), value: totalOf(rest.flatMap((one) => one.amounts)) });
  const { costs, gap } = planSums(plan);
  if (isAboveZero(gap)) items.push({ label: w.gap, value: gap, isMissing: true });
  const title = costs.precision === 'exact' ? w.whoPaysTotal(valueText(costs, lang)) : w.whoPays;
  const surplus = surplusOf(gap);
  const sentences = [surplus && w.exceeds(valueText(surplus, lang)), moneyCaveat(plan, lang)];
  const caveat = sentences.filter(Boolean).join(' ') || undefined;
  return { kind: 'chart', shape: 'parts', title, items, caveat, note: w.note };
}

/** Each year's amount, then what has no year if `hasRest`, then the total. */
function amountCells(amounts: readonly PlanAmount[], years: readonly number[], hasRest: boolean): Cell[] {
  const cell = (cents: readonly (number | null | undefined)[]): Cell => {
    const total = cents.reduce<number>((sum, one) => sum + (one ?? 0), 0);
    return total === 0 ? null : exactValue(total, 'cents');
  };
  return [
    ...years.map((year) => cell(amounts.map(({ byYear }) => byYear[year]))),
    ...(hasRest ? [cell(amounts.map(centsWithoutYear))] : []),
    totalOf(amounts),
  ];
}

/** With `isShort`, the actions share one row. */
export function budgetBlock(plan: Plan, lang: Lang, isShort = false): Block | null {
  if (!hasMoney(plan)) return null;
  const w = inLang(planBlockWords, lang);
  const sums = planSums(plan);
  const funders = cashFunders(plan, lang);
  const all = [...plan.actions.map((action) => action.cost), ...funders.flatMap((one) => one.amounts)];
  const hasRest = plan.years.length > 0 && all.some((amount) => centsWithoutYear(amount));
  const row = (label: string, amounts: readonly PlanAmount[]): Row => ({
    cells: [label, ...amountCells(amounts, plan.years, hasRest)],
  });
  const totalRow = (label: string, read: (balance: Balance) => Cell): Row => ({
    cells: [label, ...sums.years.map(read), ...(hasRest ? [null] : []), read(sums)],
    isTotal: true,
  });
  const grouped = isShort ? plan.actions.filter((action) => !action.isRunningCosts) : [];
  const groupedCosts = grouped.map((action) => action.cost);
  const apart = plan.actions.filter((action) => !grouped.includes(action));
  const rows = [
    ...(grouped.length > 0 ? [row(w.actions(grouped.length), groupedCosts)] : []),
    ...apart.map((action) => row(action.title, [action.cost])),
    totalRow(w.costs, ({ costs }) => costs),
    ...funders.map(({ label, note, amounts }) => row(`${label} (${note})`, amounts)),
    totalRow(w.funding, ({ funding }) => funding),
    totalRow(w.gap, ({ gap }) => (gap.amount === null || isAboveZero(gap) ? gap : null)),
  ];
  if ([sums, ...sums.years].some(({ gap }) => surplusOf(gap)))
    rows.push(totalRow(w.surplusRow, ({ gap }) => surplusOf(gap)));
  const share = sums.securedShare ? valueText(exactValue(sums.securedShare, 'share'), lang) : null;
  return {
    kind: 'table',
    title: share ? w.securedShare(share) : w.budget,
    head: [w.line, ...plan.years.map(String), ...(hasRest ? [w.withoutYear] : []), w.total],
    rows,
    caveat: moneyCaveat(plan, lang),
    note: w.note,
  };
}
