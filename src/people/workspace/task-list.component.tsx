// The first page's one list of what to do, and the first steps of a new site.
import type { VNode } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatDayOfYear, formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { FirstStep, Link, Task } from '#kit/http/workspace.ts';
import { iconOf } from '#kit/ui/frame/section-icons.ts';
import { Icon } from '#kit/ui/icons/icon.tsx';
import { organisationNameIn } from '#kit/ui/organisation-name.ts';
import { paged } from '#kit/ui/paged.tsx';
import { Card, type CardRow, CardRows } from '#kit/ui/record/card.tsx';
import { ProgressBar } from '#kit/ui/record/parts-bar.tsx';
import { peopleWords } from '../core/messages.ts';
import { type HomeProps, homesWith } from './home.component.ts';
import { linkFinder } from './menu.rules.ts';
import { taskVerbs, workspaceWords } from './messages.ts';
import { byUrgency, tasksByDueDate } from './tasks.rules.ts';

type TaskRow = CardRow & Pick<Task, 'due' | 'isHousekeeping'>;

/** `hidesEmpty`: something else on the page says what to do. */
export function TaskList({
  visit,
  homes,
  hidesEmpty,
}: HomeProps & { readonly hidesEmpty: boolean }): VNode | null {
  const w = inLang(peopleWords, visit.lang);
  const own = homesWith(homes, 'taskRows').flatMap((one) => one.taskRows);
  const all = byUrgency<TaskRow>([...own.flatMap((one) => one.rows), ...linkRows({ visit, homes })]);
  if (all.length === 0 && hidesEmpty && !own.some((one) => one.notice || one.foot)) return null;
  const { rows, links } = paged(visit, all, { label: w.tasksTitle, anchor: 'taches' });
  const withDue = (row: TaskRow): CardRow => ({
    ...row,
    end: (
      <>
        {row.due && <Due visit={visit} due={row.due} />} {row.end}
      </>
    ),
  });
  return (
    <Card id="taches" title={w.tasksTitle}>
      {own.map((one) => one.notice)}
      <div class="workspace-tasks">
        {all.length === 0 ? <p class="muted">{w.noTask}</p> : <CardRows rows={rows.map(withDue)} />}
      </div>
      {links}
      {own.map((one) => one.foot)}
    </Card>
  );
}

function linkRows({ visit, homes }: HomeProps): TaskRow[] {
  const { lang } = visit;
  const tasks = tasksByDueDate(homes);
  const several = new Set(tasks.map((task) => task.organisationName)).size > 1;
  const pageOf = linkFinder(homes);
  return tasks.map((task) => {
    const page = pageOf(task.path);
    const section = page?.kind === 'setting' ? 'settings' : page?.section;
    const owner = several && organisationNameIn(task.organisationName, lang);
    return {
      due: task.due,
      isHousekeeping: task.isHousekeeping ?? false,
      picture: <Icon name={task.icon ?? (section ? iconOf({ section }) : 'document')} />,
      text: <TaskLink visit={visit} link={task} />,
      detail: [task.detail?.[lang], owner].filter(Boolean).join(' · '),
      end: task.action ? (
        <ActionButton visit={visit} action={task.action} about={task.label} />
      ) : (
        <Verb lang={lang} verb={taskVerbs[task.verb ?? 'open']} />
      ),
    };
  });
}

/** The stylesheet spreads it over its row, so that a row is one link for a keyboard and a screen reader. */
function TaskLink({ visit, link }: { readonly visit: Visit; readonly link: Link }): VNode {
  return (
    <a class="task-link" href={visit.href(link.path)}>
      {link.label[visit.lang]}
    </a>
  );
}

function Verb({ lang, verb }: { readonly lang: Lang; readonly verb: Said }): VNode {
  return (
    <span class="button" data-kind="secondary" aria-hidden="true">
      {verb[lang]}
    </span>
  );
}

interface ActionProps {
  readonly visit: Visit;
  readonly action: Link;
  readonly about: Said;
}

export function ActionButton({ visit: { href, lang }, action, about }: ActionProps): VNode {
  return (
    <a class="button" data-kind="secondary" href={href(action.path)}>
      {action.label[lang]}
      <span class="visually-hidden">, {about[lang]}</span>
    </a>
  );
}

function Due({ visit: { ctx, lang }, due }: { readonly visit: Visit; readonly due: string }): VNode {
  const today = civilDay(ctx.now());
  const isThisYear = due.length === today.length && due.slice(0, 4) === today.slice(0, 4);
  const day = isThisYear ? formatDayOfYear(due, lang) : formatPartialDate(due, lang);
  const text = `${peopleWords[due < today ? 'overdue' : 'due'][lang]} ${day}`;
  return (
    <time class="badge" data-tone={due < today ? 'warning' : due === today ? 'info' : 'todo'} datetime={due}>
      {due === today ? workspaceWords.today[lang] : text}
    </time>
  );
}

export function FirstSteps({ visit, steps }: { visit: Visit; steps: readonly FirstStep[] }): VNode {
  const { lang } = visit;
  const w = inLang(workspaceWords, lang);
  const left = steps.filter((one) => !one.done).sort((a, b) => Number(!a.isFirst) - Number(!b.isFirst));
  const done = steps.length - left.length;
  const rows = left.map((step) => ({
    picture: <Icon name="checklist" />,
    text: <TaskLink visit={visit} link={step} />,
    detail: step.detail?.[lang],
    end: <Verb lang={lang} verb={workspaceWords.start} />,
  }));
  return (
    <Card id="debut" title={w.firstSteps}>
      <ProgressBar done={done} total={steps.length} text={w.stepsDone(done, steps.length)} />
      <div class="first-steps">
        <CardRows rows={rows} />
      </div>
    </Card>
  );
}
