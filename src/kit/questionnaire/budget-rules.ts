// The caps of a budget's lines and its grant line: what breaks them, and how they are worded.
import { inLang, type Lang, type Said } from '../base/i18n.ts';
import { type Cents, formatAmount, sumCents } from '../base/money.ts';
import { formatShare } from '../base/numbers.ts';
import type { BudgetLine } from './answers.ts';
import { type BudgetItem, type BudgetSide, type LineCap, totalCosts } from './definition.ts';
import { capWords, conditionWords } from './messages.ts';

export type LineAmount = Omit<BudgetLine, 'label'>;

export interface PassedCap extends LineAmount {
  readonly label: Said;
  /** The lowest of the limits that its caps give. */
  readonly limit: Cents;
}

export function labelOfLine({ costs, resources }: BudgetItem, key: string): Said {
  return [...costs, ...resources].find((one) => one.key === key)?.label ?? { fr: key, en: key };
}

/** A share is rounded down, so that rounding never passes it. */
function limitsOf(
  { line, cents, share, of }: LineCap,
  side: BudgetSide,
  lines: readonly LineAmount[],
): Cents[] {
  const isCounted = (one: LineAmount): boolean => {
    if (of.length === 0) return one.side === side && one.key !== line;
    return of.includes(one.key) || (one.side === 'costs' && of.includes(totalCosts));
  };
  const base = sumCents(lines.filter(isCounted).map((one) => one.cents));
  return [
    ...(cents === undefined ? [] : [BigInt(cents)]),
    ...(share === undefined ? [] : [(base * BigInt(share)) / 10_000n]),
  ];
}

/** The lines that are above a cap. A line without an amount counts as zero. */
export function passedCaps(item: BudgetItem, lines: readonly LineAmount[]): PassedCap[] {
  return lines.flatMap((line) => {
    const [limit] = (item.caps ?? [])
      .filter((cap) => cap.line === line.key)
      .flatMap((cap) => limitsOf(cap, line.side, lines))
      .sort((a, b) => Number(a - b));
    return limit !== undefined && line.cents > limit
      ? [{ ...line, label: labelOfLine(item, line.key), limit }]
      : [];
  });
}

function baseText(item: BudgetItem, { line, of }: LineCap, lang: Lang): string {
  const w = inLang(capWords, lang);
  if (of.length === 0)
    return item.costs.some(({ key }) => key === line) ? w.ofOtherCosts : w.ofOtherResources;
  const names = of.map((key) => (key === totalCosts ? w.totalCosts : labelOfLine(item, key)[lang]));
  return w.ofLines(names.map(conditionWords.quoted[lang]).join(' + '));
}

/** « Au plus 8 000 € et 50 % de “Frais externes”. » Empty for a line without a rule. */
export function lineRuleText(item: BudgetItem, key: string, lang: Lang): string {
  const w = inLang(capWords, lang);
  const bounds = (item.caps ?? [])
    .filter((cap) => cap.line === key)
    .flatMap((cap) => [
      ...(cap.cents === undefined ? [] : [formatAmount(BigInt(cap.cents), lang)]),
      ...(cap.share === undefined ? [] : [`${formatShare(cap.share, lang)} ${baseText(item, cap, lang)}`]),
    ]);
  return [item.grantLine === key && w.equalsAsked, bounds.length > 0 && w.atMost(bounds)]
    .filter(Boolean)
    .join(' ');
}

/** One sentence for each line that has a rule. */
export function budgetRuleTexts(item: BudgetItem, lang: Lang): string[] {
  return [...item.costs, ...item.resources].flatMap(({ key, label }) => {
    const text = lineRuleText(item, key, lang);
    return text === '' ? [] : [`${label[lang]}. ${text}`];
  });
}
