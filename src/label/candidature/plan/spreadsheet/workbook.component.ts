// A plan as a workbook whose sums are formulas. The import reads it back.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { GridCell, GridSheet } from '#kit/formats/xlsx.ts';
import { columnLetters } from '#kit/tables/sheet.ts';
import type { FundingLine, Plan, PlanAmount } from '../../../model/plan.rules.ts';
import { planBlockWords } from '../block-words.rules.ts';
import type { PlanDraft } from '../draft.rules.ts';
import { fundingStateNames } from '../state-names.rules.ts';
import { centsWithoutYear, totalOf, yearTotalOf } from '../sums.rules.ts';
import { cerfaSheet, type Figure, money, type YearFigures } from './cerfa.component.ts';
import { hasEvidence } from './changes.rules.ts';
import { workbookWords } from './messages.ts';
import { cellWords, columnNames } from './questions.messages.ts';

/** The columns of text before the years, in the sheets of actions and of funding. */
const actionTexts = 7;
const fundingTexts = 8;
const kindColumn = 'D';

function text(value: string | null): GridCell {
  return { value: value || null };
}

function heading(value: string): GridCell {
  return { value, isBold: true };
}

function amountHeadings({ years }: Plan, lang: Lang): GridCell[] {
  const names = [...years.map(String), columnNames.withoutYear[lang], `${columnNames.total[lang]} (€)`];
  return names.map((name) => ({ ...heading(name), type: 'choice' }));
}

/** Each year, what has no year, then the total. What is unknown is said under « Sans année ». */
function amountCells(
  amount: PlanAmount,
  { years }: Plan,
  line: number,
  skipped: number,
  lang: Lang,
): GridCell[] {
  const unknown = workbookWords.unknown[lang];
  const rest = centsWithoutYear(amount);
  const hasYears = Object.keys(amount.byYear).length > 0;
  const last = `${columnLetters(skipped + years.length + 1)}${line}`;
  const sum = `SUM(${columnLetters(skipped + 1)}${line}:${last})`;
  const total = totalOf([amount]).amount;
  const euros = (cents: number | null | undefined): number | null =>
    typeof cents === 'number' ? cents / 100 : null;
  return [
    ...years.map((year) => euros(amount.byYear[year])).map((value): GridCell => ({ value, type: 'money' })),
    { value: rest === null ? unknown : euros(rest === 0 && hasYears ? null : rest), type: 'money' },
    {
      value: euros(total) ?? unknown,
      formula: `IF(AND(ISTEXT(${last}),${sum}=0),"${unknown}",${sum})`,
      type: 'money',
      isBold: true,
    },
  ];
}

/** The known cents of each year, of no year, and in all. */
function columnSums(amounts: readonly PlanAmount[], { years }: Plan): number[] {
  const rest = amounts.reduce((sum, amount) => sum + (centsWithoutYear(amount) ?? 0), 0);
  return [...years.map((year) => yearTotalOf(amounts, year).amount ?? 0), rest, totalOf(amounts).amount ?? 0];
}

/** The sums of some rows of a sheet. */
interface Totals {
  /** One for each column of amounts, as other sheets refer to them. */
  readonly figures: readonly Figure[];
  /** A formula that counts the unknown amounts, from any sheet. */
  readonly unknown: Figure;
  readonly row: GridCell[];
}

interface Summed {
  readonly sheet: string;
  readonly label: string;
  readonly amounts: readonly PlanAmount[];
  readonly skipped: number;
  /** The last row of lines, and the row of these sums. */
  readonly last: number;
  readonly line: number;
  /** A condition on the column of kinds. */
  readonly only?: string;
}

/** Its label says « au moins » while an amount is unknown. */
function qualified(label: string, { formula, cents }: Figure, words: string): GridCell {
  const longer = `${label} (${words})`;
  return {
    value: cents > 0 ? longer : label,
    formula: `IF(${formula}>0,"${longer}","${label}")`,
    isBold: true,
  };
}

function totalsOf(
  { sheet, label, amounts, skipped, last, line, only }: Summed,
  plan: Plan,
  lang: Lang,
): Totals {
  const w = inLang(workbookWords, lang);
  const range = (letter: string): string => `${sheet}!${letter}1:${letter}${last}`;
  const letterOf = (index: number): string => columnLetters(skipped + index + 1);
  const condition = only && `${range(kindColumn)},"${only}"`;
  const sums = columnSums(amounts, plan);
  const unknown = {
    formula: `COUNTIFS(${[`${range(letterOf(plan.years.length))},"${w.unknown}"`, condition].filter(Boolean).join(',')})`,
    cents: amounts.filter(({ totalCents }) => totalCents === null).length,
  };
  const cells = sums.map((cents, index) => {
    const summed = range(letterOf(index));
    return money({ cents, formula: condition ? `SUMIF(${condition},${summed})` : `SUM(${summed})` }, true);
  });
  return {
    figures: sums.map((cents, index) => ({ cents, formula: `${sheet}!${letterOf(index)}${line}` })),
    unknown,
    row: [
      qualified(label, unknown, w.atLeast),
      ...Array.from({ length: skipped - 1 }, () => text(null)),
      ...cells,
    ],
  };
}

function actionsSheet(plan: Plan, costs: Totals, lang: Lang): GridSheet {
  const names = inLang(columnNames, lang);
  const heads = [
    workbookWords.action[lang],
    names.description,
    names.priority,
    names.lead,
    names.start,
    names.end,
    names.isRunningCosts,
  ];
  const rows = plan.actions.map((action, index) => [
    ...[action.title, action.description, action.priority, action.lead, action.start, action.end].map(text),
    text(cellWords[action.isRunningCosts ? 'yes' : 'no'][lang]),
    ...amountCells(action.cost, plan, index + 2, actionTexts, lang),
    text(action.id),
  ]);
  return {
    name: workbookWords.actions[lang],
    widths: [32, 44, 14, 22, 11, 11, 10, ...plan.years.map(() => 16), 16, 16, 38],
    rows: [[...heads.map(heading), ...amountHeadings(plan, lang), heading(names.id)], ...rows, costs.row],
    hasHeader: true,
  };
}

function titleOf({ actions }: Plan, id: string | null): string | null {
  return actions.find((action) => action.id === id)?.title ?? null;
}

function fundingSheet(plan: Plan, draft: PlanDraft, totals: readonly Totals[], lang: Lang): GridSheet {
  const names = inLang(columnNames, lang);
  const words = inLang(cellWords, lang);
  const heads = [
    names.funder,
    names.funderKind,
    names.wording,
    names.kind,
    names.action,
    names.state,
    names.statedDay,
    names.mayBeNamed,
  ];
  const stateOf = (line: FundingLine): string =>
    fundingStateNames[line.state][lang] + (hasEvidence(line) ? ` (${workbookWords.evidence[lang]})` : '');
  const rows = plan.funding.map((line, index) => [
    ...[line.funder, line.funderKind && words[line.funderKind], line.wording, words[line.kind]].map(text),
    ...[titleOf(plan, line.actionId), stateOf(line), line.stateDay].map(text),
    text(draft.funding.find(({ id }) => id === line.id)?.mayBeNamed ? words.yes : words.no),
    ...amountCells(line.amount, plan, index + 2, fundingTexts, lang),
    text(line.id),
  ]);
  return {
    name: workbookWords.funding[lang],
    widths: [28, 20, 32, 12, 24, 16, 12, 11, ...plan.years.map(() => 16), 16, 16, 38],
    rows: [
      [...heads.map(heading), ...amountHeadings(plan, lang), heading(names.id)],
      ...rows,
      ...totals.map(({ row }) => row),
    ],
    hasHeader: true,
  };
}

function targetsSheet(plan: Plan, lang: Lang): GridSheet {
  const names = inLang(columnNames, lang);
  const heads = [
    names.target,
    names.action,
    names.startValue,
    names.value,
    workbookWords.due[lang],
    names.id,
  ];
  const rows = plan.targets.map(({ id, wording, actionId, startValue, value, due }): GridCell[] => [
    text(wording),
    text(titleOf(plan, actionId)),
    { value: startValue, type: 'number' },
    { value, type: 'number' },
    text(due),
    text(id),
  ]);
  return {
    name: workbookWords.targets[lang],
    widths: [44, 32, 16, 16, 12, 38],
    rows: [heads.map(heading), ...rows],
    hasHeader: true,
  };
}

function summarySheet(plan: Plan, costs: Totals, cash: Totals, inKind: Totals, lang: Lang): GridSheet {
  const w = inLang(workbookWords, lang);
  const row = (label: string, { unknown, figures }: Totals): GridCell[] => [
    qualified(label, unknown, w.atLeast),
    ...figures.map((figure) => money(figure)),
  ];
  const gaps = costs.figures.map(({ cents }, index) => {
    const letter = columnLetters(index + 2);
    return money(
      { cents: cents - (cash.figures[index]?.cents ?? 0), formula: `${letter}5-${letter}6` },
      true,
    );
  });
  const unknown = {
    cents: costs.unknown.cents + cash.unknown.cents,
    formula: `${costs.unknown.formula}+${cash.unknown.formula}`,
  };
  return {
    name: w.plan,
    widths: [36, 30, ...plan.years.map(() => 18), 18],
    rows: [
      [heading(w.ambition), text(plan.ambition)],
      [heading(w.priorities), ...plan.priorities.map(text)],
      [],
      [text(null), ...amountHeadings(plan, lang)],
      row(planBlockWords.costs[lang], costs),
      row(planBlockWords.funding[lang], cash),
      [qualified(w.gap, unknown, w.knownOnly), ...gaps],
      row(w.inKind, inKind),
    ],
  };
}

export function planWorkbook(plan: Plan, draft: PlanDraft, lang: Lang): GridSheet[] {
  const w = inLang(workbookWords, lang);
  const label = columnNames.total[lang];
  const { actions, funding } = plan;
  const ofActions = {
    sheet: w.actions,
    skipped: actionTexts,
    last: actions.length + 1,
    line: actions.length + 2,
  };
  const ofFunding = { sheet: w.funding, skipped: fundingTexts, last: funding.length + 1 };
  const amountsIn = (kind: FundingLine['kind']): PlanAmount[] =>
    funding.filter((line) => line.kind === kind).map((line) => line.amount);
  const inKindWord = cellWords.in_kind[lang];
  const costs = totalsOf({ ...ofActions, label, amounts: actions.map((action) => action.cost) }, plan, lang);
  const cash = totalsOf(
    { ...ofFunding, label, amounts: amountsIn('cash'), line: funding.length + 2, only: `<>${inKindWord}` },
    plan,
    lang,
  );
  const inKind = totalsOf(
    {
      ...ofFunding,
      label: w.totalInKind,
      amounts: amountsIn('in_kind'),
      line: funding.length + 3,
      only: inKindWord,
    },
    plan,
    lang,
  );
  const years = plan.years.map((year, rank): YearFigures => {
    const figureOf = ({ byYear }: PlanAmount, sheet: string, skipped: number, index: number): Figure => ({
      cents: byYear[year] ?? 0,
      formula: `${sheet}!${columnLetters(skipped + rank + 1)}${index + 2}`,
    });
    const none = { cents: 0, formula: '0' };
    return {
      year,
      costs: costs.figures[rank] ?? none,
      cash: cash.figures[rank] ?? none,
      inKind: inKind.figures[rank] ?? none,
      actions: actions.map((action, index) => ({
        action,
        ...figureOf(action.cost, w.actions, actionTexts, index),
      })),
      funding: funding.map((line, index) => ({
        line,
        ...figureOf(line.amount, w.funding, fundingTexts, index),
      })),
    };
  });
  return [
    summarySheet(plan, costs, cash, inKind, lang),
    actionsSheet(plan, costs, lang),
    fundingSheet(plan, draft, [cash, inKind], lang),
    targetsSheet(plan, lang),
    ...years.map((figures) => cerfaSheet(figures, lang)),
  ];
}
