// The tables of the project's page.

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { exactValue, type Value, valueText } from '#kit/blocks/value.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { RowBar } from '#kit/ui/record/parts-bar.tsx';
import { planPath } from '../../candidature/plan/paths.rules.ts';
import { fundingStateNames } from '../../candidature/plan/state-names.rules.ts';
import type {
  ActionProgress,
  FunderProgress,
  News,
  PlanProgress,
  TargetProgress,
} from '../../model/progress.rules.ts';
import { Dates } from './dates.component.tsx';
import { leadWords } from './leads/messages.ts';
import { actionStateNames, newsWords, projectWords } from './messages.ts';
import { requestPath } from './paths.rules.ts';
import { arrearsOf, linePurpose } from './progress.rules.ts';
import { type ProgressSums, progressSums, reviewedYear } from './sums.rules.ts';

export interface ProjectView {
  readonly visit: Visit;
  readonly slug: string;
  readonly progress: PlanProgress;
  /** To the actions' leads, while they are open. */
  readonly requests: readonly News[];
  /** Null for the whole plan. */
  readonly year: number | null;
}

const tones = {
  upcoming: 'todo',
  underWay: 'success',
  late: 'error',
  done: 'info',
  dropped: 'blank',
  silent: 'warning',
};

export function numberText(value: number | null, lang: Lang): string {
  return valueText(exactValue(value, 'number'), lang);
}

function actualText(actual: Value, planned: Value, lang: Lang): string {
  return actual.amount === 0 && planned.amount === 0 ? '–' : valueText(actual, lang);
}

/** What was filed, under a value that differs from it. */
function Filed({
  lang,
  filed,
  now,
}: {
  lang: Lang;
  filed: string | null | undefined;
  now: string;
}): VNode | null {
  return filed && filed !== now ? <small>{projectWords.filed[lang](filed)}</small> : null;
}

function Planned({ view, filed, now }: { view: ProjectView; filed: Value; now: Value }): VNode {
  const { lang } = view.visit;
  const isSame = !view.progress.filed || filed.amount === now.amount;
  return (
    <>
      {valueText(now, lang)} <Filed lang={lang} filed={isSame ? null : valueText(filed, lang)} now="" />
    </>
  );
}

function Name({
  view,
  id,
  name,
  notes,
}: {
  view: ProjectView;
  id: string;
  name: string;
  notes: unknown[];
}): VNode {
  return (
    <>
      <a href={view.visit.href(planPath(view.slug, id))}>{name}</a>{' '}
      <small>{notes.filter(Boolean).join(', ')}</small>
    </>
  );
}

export function Result({ lang, progress }: { lang: Lang; progress: TargetProgress }): VNode {
  const { target, filed, result, isCounted } = progress;
  const w = inLang(projectWords, lang);
  if (target.value === null) return <div>{target.wording}</div>;
  const aim = numberText(target.value, lang);
  const done = Math.max(0, result ?? 0);
  return (
    <div>
      <strong>{numberText(result, lang)}</strong> {w.outOf(`${aim} ${target.wording}`)}{' '}
      {isCounted && <small>{w.counted}</small>}
      <Filed lang={lang} filed={filed && numberText(filed.value, lang)} now={aim} />
      <RowBar
        parts={[
          { value: done, tone: 'dark' },
          { value: Math.max(0, target.value - done), tone: 'rest' },
        ]}
      />
    </div>
  );
}

function LeadLink({ view, action }: { view: ProjectView; action: ActionProgress['action'] }): VNode | null {
  const { visit, slug, requests } = view;
  const status = requests.find(({ subjectId }) => subjectId === action.id)?.status;
  const label = leadWords[status === 'waiting' ? 'review' : status ? 'asked' : 'ask'][visit.lang];
  if (action.isRunningCosts) return null;
  return (
    <a href={visit.href(requestPath(slug, action.id))}>
      {status === 'waiting' ? <strong>{label}</strong> : <small>{label}</small>}
      <span class="visually-hidden">, {action.title}</span>
    </a>
  );
}

/** An added row stays in the year that the page opens on, where the team looks for it. */
function isInYear(
  { progress, year }: ProjectView,
  { firstYear, years }: ActionProgress | FunderProgress,
): boolean {
  if (year === null || year >= Math.min(firstYear ?? year, reviewedYear(progress))) return true;
  return years.some((one) => one.year === year && (one.plannedCents || one.actualCents));
}

export function ActionsTable({ view }: { readonly view: ProjectView }): VNode {
  const { visit, progress, year } = view;
  const { lang } = visit;
  const w = inLang(projectWords, lang);
  const sums = (row: ActionProgress): ProgressSums =>
    progressSums({ ...progress, actions: [row], funders: [] }, year);
  return (
    <DataTable
      caption={w.actions}
      hideCaption
      rows={progress.actions.filter((row) => isInYear(view, row))}
      columns={[
        {
          head: w.action,
          cell: ({ action, filed }) => (
            <Name
              view={view}
              id={action.id}
              name={action.title}
              notes={[action.lead, progress.filed && !filed && w.added]}
            />
          ),
        },
        {
          head: newsWords.state[lang],
          cell: ({ state, action }) =>
            (!action.isRunningCosts || state === 'dropped') && (
              <span class="badge" data-tone={tones[state]}>
                {actionStateNames[state][lang]}
              </span>
            ),
        },
        { head: w.dates, cell: (row) => <Dates lang={lang} progress={progress} row={row} /> },
        { head: w.spent, num: true, cell: (row) => actualText(sums(row).spent, sums(row).planned, lang) },
        {
          head: w.planned,
          num: true,
          cell: (row) => <Planned view={view} filed={sums(row).filed} now={sums(row).planned} />,
        },
        {
          head: w.result,
          text: true,
          cell: ({ targets }) =>
            targets.map((one) => <Result key={one.target.id} lang={lang} progress={one} />),
        },
        {
          head: w.lastNews,
          text: true,
          cell: ({ action, state, lastNews, silentDays }) => (
            <>
              {silentDays ? w.quiet(silentDays) : lastNews?.text}{' '}
              {lastNews && <small>{formatPartialDate(lastNews.day, lang)}</small>}{' '}
              {state !== 'dropped' && <LeadLink view={view} action={action} />}
            </>
          ),
        },
      ]}
    />
  );
}

function Payment({ view, row, sums }: { view: ProjectView; row: FunderProgress; sums: ProgressSums }): VNode {
  const { lang } = view.visit;
  const w = inLang(projectWords, lang);
  const { due, received } = sums;
  const overdue = arrearsOf(row, view.progress.day)?.cents;
  const badge = (tone: string, text: string): VNode => (
    <>
      <span class="badge" data-tone={tone}>
        {text}
      </span>{' '}
      {overdue && <small>{w.overdue(valueText(exactValue(overdue, 'cents'), lang))}</small>}
    </>
  );
  if (row.isWithdrawn) return badge('blank', w.withdrew);
  const isCovered = due.precision === 'exact' && due.amount > 0 && (received.amount ?? 0) >= due.amount;
  if (row.line.state === 'paid' || isCovered) return badge('success', w.paid);
  if (received.amount) return badge(overdue ? 'error' : 'info', w.partlyPaid);
  if (received.amount === 0 && due.amount) return badge(overdue ? 'error' : 'todo', w.awaited);
  return badge(
    'todo',
    fundingStateNames[row.line.state][lang].replace(/^./, (first) => first.toUpperCase()),
  );
}

function YearPayment({ view, year, sums }: { view: ProjectView; year: number; sums: ProgressSums }): VNode {
  const { lang } = view.visit;
  const isToCome = String(year) > view.progress.day && !sums.received.amount;
  return (
    <span>
      {isToCome ? '–' : actualText(sums.received, sums.due, lang)}{' '}
      <small>{newsWords.planned[lang](valueText(sums.due, lang))}</small>
    </span>
  );
}

/** A contribution in kind has its own row, and is in no total. */
export function FundersTable({
  view,
  byYear = false,
}: {
  readonly view: ProjectView;
  readonly byYear?: boolean;
}): VNode {
  const { visit, progress, year } = view;
  const { lang } = visit;
  const w = inLang(projectWords, lang);
  const sumsOf = (row: FunderProgress, of: number | null): ProgressSums => {
    const filed = row.filed && { ...row.filed, kind: 'cash' as const };
    const alone = { ...row, filed, line: { ...row.line, kind: 'cash' as const } };
    return progressSums({ ...progress, actions: [], funders: [alone] }, of);
  };
  const rows = progress.funders.map((row) => ({ ...row, sums: sumsOf(row, year) }));
  const yearColumns = (byYear ? progress.years : []).map((one) => ({
    head: String(one),
    num: true,
    cell: (row: FunderProgress) =>
      row.line.kind === 'cash' && <YearPayment view={view} year={one} sums={sumsOf(row, one)} />,
  }));
  return (
    <DataTable
      caption={byYear ? w.receivedByYear : w.funders}
      hideCaption={!byYear}
      rows={rows.filter((row) => (year === null || row.line.kind === 'cash') && isInYear(view, row))}
      columns={[
        {
          head: w.funder,
          cell: ({ line, filed, awardId }) => (
            <Name
              view={view}
              id={line.id}
              name={line.funder}
              notes={[
                linePurpose(progress, line),
                line.kind === 'in_kind' && w.inKind,
                progress.filed && !filed && w.added,
                awardId && w.fromFund,
              ]}
            />
          ),
        },
        ...yearColumns,
        {
          head: w.planned,
          num: true,
          cell: ({ sums }) => <Planned view={view} filed={sums.filedDue} now={sums.due} />,
        },
        { head: w.received, num: true, cell: ({ sums }) => actualText(sums.received, sums.due, lang) },
        { head: newsWords.state[lang], cell: (row) => <Payment view={view} row={row} sums={row.sums} /> },
      ]}
    />
  );
}
