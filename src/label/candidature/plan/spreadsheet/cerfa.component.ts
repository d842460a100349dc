// One year's budget in the lines of the Cerfa 12156. A plan's costs are by action, and the form's by account, so the
// team assigns them. Totem only places the public subsidies.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { GridCell, GridSheet } from '#kit/formats/xlsx.ts';
import type { FundingLine, PlanAction } from '../../../model/plan.rules.ts';
import { centsWithoutYear } from '../sums.rules.ts';
import { cerfaLines, workbookWords } from './messages.ts';

/** A formula and its result. */
export interface Figure {
  readonly formula: string;
  readonly cents: number;
}

export interface YearFigures {
  readonly year: number;
  readonly costs: Figure;
  readonly cash: Figure;
  readonly inKind: Figure;
  readonly actions: readonly (Figure & { readonly action: PlanAction })[];
  readonly funding: readonly (Figure & { readonly line: FundingLine })[];
}

export function money({ formula, cents }: Figure, isBold = false): GridCell {
  return { value: cents / 100, formula, type: 'money', isBold };
}

type Row = readonly GridCell[];

function row(label: string, figure: Figure): Row {
  return [{ value: label }, money(figure)];
}

function title(label: string): Row {
  return [{ value: label, isBold: true }];
}

function toFill(labels: readonly string[]): Row[] {
  return labels.map((label) => [{ value: label }, { value: null, type: 'money', isMarked: true }]);
}

function isSubsidy({ kind, funderKind }: FundingLine): boolean {
  return kind === 'cash' && (funderKind === 'council' || funderKind === 'public');
}

function excess(one: Figure, other: Figure): Figure {
  return { cents: Math.max(0, one.cents - other.cents), formula: `MAX(0,${one.formula}-${other.formula})` };
}

export function cerfaSheet(
  { year, costs, cash, inKind, actions, funding }: YearFigures,
  lang: Lang,
): GridSheet {
  const w = inLang(workbookWords, lang);
  const amounts = [...actions.map(({ action }) => action.cost), ...funding.map(({ line }) => line.amount)];
  const rows: Row[] = [title(`Cerfa 12156 : budget ${year}`), [{ value: w.cerfaHint }]];
  if (amounts.some((amount) => centsWithoutYear(amount) !== 0))
    rows.push([{ value: w.cerfaGaps, isMarked: true }]);
  const addPart = (
    name: string,
    whole: Figure,
    lines: readonly Row[],
    placed = 0,
    balance?: readonly [string, Figure],
  ): void => {
    rows.push([], title(name));
    const first = rows.length + 1;
    rows.push(...lines);
    rows.push(
      row(w.toAssign, {
        cents: whole.cents - placed,
        formula: `${whole.formula}-SUM(B${first}:B${rows.length})`,
      }),
    );
    if (balance) rows.push(row(...balance));
    const total = {
      cents: whole.cents + (balance?.[1].cents ?? 0),
      formula: `SUM(B${first}:B${rows.length})`,
    };
    rows.push([...title('Total'), money(total, true)]);
  };
  const given = funding.filter(({ cents }) => cents > 0);
  const subsidies = given.filter(({ line }) => isSubsidy(line));
  const income = [
    ...toFill(cerfaLines.sales),
    ...subsidies.map((one) => row(`${cerfaLines.subsidies} : ${one.line.funder}`, one)),
    ...toFill(cerfaLines.otherIncome),
  ];
  const placed = subsidies.reduce((sum, { cents }) => sum + cents, 0);
  addPart('Charges', costs, toFill(cerfaLines.costs), 0, ['Excédent prévisionnel', excess(cash, costs)]);
  addPart('Produits', cash, income, placed, ['Insuffisance prévisionnelle', excess(costs, cash)]);
  addPart('86 - Emplois des contributions volontaires en nature', inKind, toFill(cerfaLines.uses));
  addPart('87 - Contributions volontaires en nature', inKind, toFill(cerfaLines.contributions));
  rows.push(
    [],
    title(w.reminder),
    ...actions.filter(({ cents }) => cents > 0).map((one) => row(`Charges : ${one.action.title}`, one)),
    ...given
      .filter(({ line }) => !isSubsidy(line))
      .map((one) => row(`${one.line.kind === 'cash' ? 'Produits' : '86 et 87'} : ${one.line.funder}`, one)),
  );
  return { name: `Cerfa 12156, ${year}`, widths: [76, 18], rows };
}
