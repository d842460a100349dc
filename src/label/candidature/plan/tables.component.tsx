// The plan's two tables: the actions with their costs, and who pays.
import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { formatAmount } from '#kit/base/money.ts';
import { type Value, valueText } from '#kit/blocks/value.ts';
import { formatShortDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Icon } from '#kit/ui/icons/icon.tsx';
import type { Finding } from '#register/public.ts';
import {
  type FundingLine,
  isSecured,
  type Plan,
  type PlanAction,
  type PlanAmount,
} from '../../model/plan.rules.ts';
import { lineRequestPath } from '../letters/paths.rules.ts';
import { planBlockWords } from './block-words.rules.ts';
import { targetText } from './blocks.rules.ts';
import { Cell, type Grid, type GridRow, RowFaults } from './cell.component.tsx';
import { newActionRow, newLineRow } from './cell-names.rules.ts';
import { type CellRecord, cellTexts } from './cells.rules.ts';
import { lacksLetter } from './check.rules.ts';
import { newAction, newFundingLine, yearOf } from './draft.rules.ts';
import { columnWords, planWords, remarkWords } from './page.messages.ts';
import { planPath } from './paths.rules.ts';
import { fundingStateNames } from './state-names.rules.ts';
import { type Balance, centsWithoutYear, type PlanSums } from './sums.rules.ts';

export interface PlanView {
  readonly visit: Visit;
  readonly slug: string;
  /** Its records open in their forms, even if its cells cannot be edited. */
  readonly hasForms: boolean;
  readonly plan: Plan;
  readonly sums: PlanSums;
  readonly findings: readonly Finding[];
  /** Those of this page of each table. */
  readonly actions: readonly PlanAction[];
  readonly lines: readonly FundingLine[];
}

interface Props {
  readonly view: PlanView;
  readonly grid: Grid;
}

function rowOf({ plan, visit }: PlanView, id: string, title: string, record: CellRecord): GridRow {
  const years = Object.fromEntries(plan.years.map((year) => [year, '']));
  return { id, title, texts: { ...years, ...cellTexts(record, visit.lang) } };
}

function blankAction(view: PlanView): GridRow {
  return rowOf(view, newActionRow, planWords.newAction[view.visit.lang], newAction('', ''));
}

function blankLine(view: PlanView): GridRow {
  return rowOf(view, newLineRow, planWords.newFunder[view.visit.lang], newFundingLine('', ''));
}

/** Every row of the two tables that has cells. */
export function tableRows(view: PlanView): GridRow[] {
  return [
    ...view.actions.map((action) => rowOf(view, action.id, action.title, action)),
    ...view.lines.map((line) => rowOf(view, line.id, line.funder, line)),
    blankAction(view),
    blankLine(view),
  ];
}

function AmountHeads({ view }: Pick<Props, 'view'>): VNode {
  return (
    <>
      {[...view.plan.years, columnWords.total[view.visit.lang]].map((head) => (
        <th key={head} scope="col" class="plan-amount">
          {head}, €
        </th>
      ))}
    </>
  );
}

function AmountCells({
  view,
  grid,
  row,
  amount,
}: Props & { row: GridRow; amount: PlanAmount | undefined }): VNode {
  const rest = (amount && centsWithoutYear(amount)) ?? 0;
  const restText = planWords.withoutYear[grid.lang](
    rest === amount?.totalCents ? '' : formatAmount(BigInt(rest), grid.lang),
  );
  return (
    <>
      {view.plan.years.map((year) => (
        <td key={year} class="plan-amount">
          <Cell grid={grid} row={row} column={String(year)} />
        </td>
      ))}
      <td class="plan-amount plan-name">
        <Cell grid={grid} row={row} column="total" placeholder={amount && formatAmount(null, grid.lang)} />
        {rest ? <small>{restText}</small> : null}
      </td>
    </>
  );
}

/** A blank row carries the id that the script gives it once it has a name. */
function EditedRow({
  view,
  grid,
  row,
  children,
}: Props & { row: GridRow; children: ComponentChildren }): VNode {
  const { visit, slug, plan } = view;
  const isBlank = row.id === newActionRow || row.id === newLineRow;
  return (
    <>
      <tr id={`row-${row.id}`} data-new-id={isBlank ? newId(visit.ctx.now()) : undefined}>
        {children}
        <td class="plan-open">
          {view.hasForms && !isBlank && (
            <a class="tool" href={visit.href(planPath(slug, row.id))} title={planWords.details[grid.lang]}>
              <Icon name="edit" />
              <span class="visually-hidden">{`${planWords.details[grid.lang]}, ${row.title}`}</span>
            </a>
          )}
        </td>
      </tr>
      <tr class="plan-fault-row">
        <td colSpan={plan.years.length + (row.texts['funder'] === undefined ? 6 : 5)}>
          <RowFaults grid={grid} row={row} />
        </td>
      </tr>
    </>
  );
}

export function Period({
  plan,
  action,
}: {
  readonly plan: Pick<Plan, 'years' | 'priorities'>;
  readonly action: PlanAction;
}): VNode | null {
  const { start, end, priority, isRunningCosts } = action;
  const [first] = plan.years;
  if (!start || !end || first === undefined) return null;
  const from = yearOf(start) - first + (Number(start.slice(5, 7) || 1) - 1) / 12;
  const to = yearOf(end) - first + Number(end.slice(5, 7) || 12) / 12;
  const count = plan.years.length;
  const style = {
    '--count': count,
    '--from': (from / count).toFixed(3),
    '--size': ((to - from) / count).toFixed(3),
  };
  const tone = isRunningCosts ? 'running' : plan.priorities.indexOf(priority ?? '') + 1;
  return <div class="plan-period" data-tone={tone} style={style} />;
}

function Targets({ view, grid, action }: Props & { readonly action: PlanAction }): VNode | null {
  const { visit, slug, plan } = view;
  const text = plan.targets
    .filter(({ actionId }) => actionId === action.id)
    .map((target) => targetText(target, grid.lang))
    .join(', ');
  if (text || action.isRunningCosts || !grid.posted) return <span>{text}</span>;
  return (
    <a href={visit.href(`${planPath(slug, action.id)}#f-wording`)}>
      {planWords.addTarget[grid.lang]}
      <span class="visually-hidden">, {action.title}</span>
    </a>
  );
}

function ActionRow({ action, ...props }: Props & { readonly action?: PlanAction }): VNode {
  const { view, grid } = props;
  const row = action ? rowOf(view, action.id, action.title, action) : blankAction(view);
  return (
    <EditedRow {...props} row={row}>
      <td class="plan-name">
        <Cell grid={grid} row={row} column="title" placeholder={action ? undefined : row.title} />
      </td>
      <td>
        <Cell grid={grid} row={row} column="lead" />
      </td>
      <td>
        <div class="plan-dates">
          <Cell grid={grid} row={row} column="start" placeholder={columnWords.start[grid.lang]} />
          <Cell grid={grid} row={row} column="end" placeholder={columnWords.end[grid.lang]} />
        </div>
        {action && <Period plan={view.plan} action={action} />}
      </td>
      <AmountCells {...props} row={row} amount={action?.cost} />
      <td class="plan-target">{action && <Targets {...props} action={action} />}</td>
    </EditedRow>
  );
}

interface SumProps {
  readonly sums: PlanSums;
  readonly label: string;
  readonly text: (balance: Balance) => ComponentChildren;
  /** How many columns follow the amounts. */
  readonly after: number;
}

function SumRow({ sums, label, text, after }: SumProps): VNode {
  return (
    <tr class="plan-sum">
      <th scope="row">{label}</th>
      <td colSpan={2} />
      {[...sums.years, sums].map((balance, rank) => (
        <td key={rank} class="plan-amount">
          {text(balance)}
        </td>
      ))}
      <td colSpan={after} />
    </tr>
  );
}

function Table({ label, children }: { readonly label: string; readonly children: ComponentChildren }): VNode {
  return (
    <section class="table-scroll" aria-label={label} tabindex={0}>
      <table class="table plan-table">
        <caption class="visually-hidden">{label}</caption>
        {children}
      </table>
    </section>
  );
}

export function ActionsTable(props: Props): VNode {
  const { view, grid } = props;
  const { lang } = grid;
  const w = inLang(columnWords, lang);
  return (
    <Table label={planWords.actions[lang]}>
      <thead>
        <tr>
          <th scope="col" class="plan-wide">
            {w.title}
          </th>
          <th scope="col">{w.lead}</th>
          <th scope="col">{planBlockWords.dates[lang]}</th>
          <AmountHeads view={view} />
          <th scope="col" class="plan-target">
            {w.target}
          </th>
          <td />
        </tr>
      </thead>
      <tbody>
        {view.actions.map((action) => (
          <ActionRow key={action.id} {...props} action={action} />
        ))}
        {grid.posted && <ActionRow {...props} />}
        <SumRow
          sums={view.sums}
          label={planBlockWords.costs[lang]}
          text={({ costs }) => valueText(costs, lang, 'full')}
          after={2}
        />
      </tbody>
    </Table>
  );
}

function State({ line, lang }: { readonly line: FundingLine; readonly lang: Lang }): VNode {
  const { state, stateDay, isStatedByTeam } = line;
  const waiting = state === 'toVote' ? 'warning' : 'todo';
  const notes = [
    stateDay && formatShortDate(stateDay, lang),
    isStatedByTeam && state !== 'asked' && planBlockWords.stated[lang],
  ];
  return (
    <>
      <span class="badge" data-tone={isSecured(line) ? 'success' : waiting}>
        {fundingStateNames[state][lang]}
      </span>{' '}
      <small>{notes.filter(Boolean).join(', ')}</small>
    </>
  );
}

function LineRow({ line, ...props }: Props & { readonly line?: FundingLine }): VNode {
  const { view, grid } = props;
  const row = line ? rowOf(view, line.id, line.funder, line) : blankLine(view);
  const action = view.plan.actions.find(({ id }) => id === line?.actionId);
  const note = line?.kind === 'in_kind' ? line.wording : action?.title;
  return (
    <EditedRow {...props} row={row}>
      <td class="plan-name">
        <Cell grid={grid} row={row} column="funder" placeholder={line ? undefined : row.title} />
        {note && <small>{note}</small>}
      </td>
      <td>
        <Cell grid={grid} row={row} column="funderKind" />
      </td>
      <td>
        {line && <State line={line} lang={grid.lang} />}{' '}
        {line && grid.posted && lacksLetter(line) && (line.state !== 'asked' || line.isStatedByTeam) && (
          <small>
            <a href={view.visit.href(lineRequestPath(view.slug, line.id))}>
              {remarkWords.askLetter[grid.lang]}
              <span class="visually-hidden"> ({line.funder})</span>
            </a>
          </small>
        )}
      </td>
      <AmountCells {...props} row={row} amount={line?.amount} />
    </EditedRow>
  );
}

function gapText(gap: Value, lang: Lang): ComponentChildren {
  if (gap.amount === null) return valueText(gap, lang);
  if (gap.amount > 0) return <span class="plan-gap">{valueText(gap, lang, 'full')}</span>;
  if (gap.amount === 0) return '–';
  const precision = gap.precision === 'exact' ? 'exact' : 'atLeast';
  return planWords.surplus[lang](valueText({ precision, amount: -gap.amount, unit: 'cents' }, lang, 'full'));
}

export function FundingTable(props: Props): VNode {
  const { view, grid } = props;
  const { lang } = grid;
  const w = inLang(planBlockWords, lang);
  const rows = (kind: FundingLine['kind']): VNode[] =>
    view.lines
      .filter((line) => line.kind === kind)
      .map((line) => <LineRow key={line.id} {...props} line={line} />);
  const inKind = rows('in_kind');
  return (
    <Table label={planWords.funders[lang]}>
      <thead>
        <tr>
          <th scope="col" class="plan-wide">
            {columnWords.funder[lang]}
          </th>
          <th scope="col">{columnWords.funderKind[lang]}</th>
          <th scope="col">{planWords.state[lang]}</th>
          <AmountHeads view={view} />
          <td />
        </tr>
      </thead>
      <tbody>
        {rows('cash')}
        {grid.posted && <LineRow {...props} />}
        <SumRow
          sums={view.sums}
          label={w.funding}
          text={({ funding }) => valueText(funding, lang, 'full')}
          after={1}
        />
        <SumRow sums={view.sums} label={w.gap} text={({ gap }) => gapText(gap, lang)} after={1} />
      </tbody>
      {inKind.length > 0 && (
        <tbody>
          <tr>
            <th scope="rowgroup" colSpan={view.plan.years.length + 5}>
              {planWords.inKind[lang]}
            </th>
          </tr>
          {inKind}
        </tbody>
      )}
    </Table>
  );
}
