import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay, formatDay, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type {
  FirstStep,
  HostingProblem,
  KeyFigure,
  Link,
  MandateWorkspace,
  RecentDecision,
} from '#kit/http/workspace.ts';
import { organisationNameIn, roleWithOrganisation } from '#kit/ui/organisation-name.ts';
import { page } from '#kit/ui/page.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { peopleWords } from '../core/messages.ts';
import { roleDeeds, roleTitle } from '../core/roles.messages.ts';
import { type Change, changesShown } from './changes.queries.ts';
import { HostingWarning } from './hosting-warning.component.tsx';
import { workspaceWords } from './messages.ts';
import { distinctLinks, type ListedTask, tasksByDueDate, withTotals } from './tasks.rules.ts';

/** What the first page shows for one mandate. */
export interface MandateHome extends MandateWorkspace {
  readonly firstSteps: readonly FirstStep[];
  readonly figures: readonly KeyFigure[];
  readonly decisions: readonly RecentDecision[];
  /** Null for a role that follows no changes. */
  readonly changes: readonly Change[] | null;
}

const figuresShown = 6;
const decisionsShown = 5;

/** GET /mon-espace: what waits for this person, a few figures, and what their team changed lately. */
export function showWorkspace(homesOf: (visit: Visit) => Promise<MandateHome[]>): Screen {
  return async (visit) => {
    const { lang, viewer, ctx } = visit;
    const w = inLang(peopleWords, lang);
    const [homes, problems] = await Promise.all([homesOf(visit), hostingProblemsFor(visit)]);
    return page(visit, {
      title: w.spaceTitle,
      heading: { kicker: formatDay(ctx.now(), lang), lead: w.spaceLead(viewer.name ?? w.nameErased) },
      body: (
        <>
          {problems.map((problem) => (
            <HostingWarning key={problem.code} lang={lang} problem={problem} />
          ))}
          {homes.length === 0 ? <Mandates visit={visit} /> : <Home visit={visit} homes={homes} />}
        </>
      ),
    });
  };
}

async function hostingProblemsFor({ viewer, site }: Visit): Promise<readonly HostingProblem[]> {
  if (!viewer.mandates.some((one) => one.role === 'administrator')) return [];
  const problems = (await site.hostingProblems?.()) ?? [];
  // Anybody can be the administrator of a public demo, and the other problems name the server's paths.
  return site.demo && site.publicDemo ? problems.filter((one) => one.code === 'example') : problems;
}

interface Props {
  readonly visit: Visit;
  readonly homes: readonly MandateHome[];
}

function Home({ visit, homes }: Props): VNode {
  const w = inLang(workspaceWords, visit.lang);
  const tools = distinctLinks(homes.flatMap((one) => one.tools));
  const shortcuts = tools.filter((one) => one.kind === 'shortcut');
  const guides = tools.filter((one) => one.kind === 'guide');
  const steps = distinctLinks(homes.flatMap((one) => one.firstSteps));
  return (
    <>
      <Figures visit={visit} homes={homes} />
      <div class="home-columns">
        <div>
          {steps.some((one) => !one.done) && <FirstSteps visit={visit} steps={steps} />}
          <Card id="taches" title={peopleWords.tasksTitle[visit.lang]}>
            <TaskList visit={visit} tasks={tasksByDueDate(homes)} />
          </Card>
          <Decisions visit={visit} homes={homes} />
          {homes.some((one) => one.changes) && <Changes visit={visit} homes={homes} />}
        </div>
        <div>
          {shortcuts.length > 0 && (
            <Card id="outils" title={w.shortcuts}>
              <Links visit={visit} links={shortcuts} />
            </Card>
          )}
          {guides.length > 0 && (
            <Card id="guides" title={w.guides}>
              <Links visit={visit} links={guides} />
            </Card>
          )}
          <Mandates visit={visit} />
        </div>
      </div>
    </>
  );
}

function Card({ id, title, children }: { id: string; title: string; children: ComponentChildren }): VNode {
  return (
    <section class="home-card" aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      {children}
    </section>
  );
}

function Links({ visit, links }: { visit: Visit; links: readonly Link[] }): VNode {
  return (
    <ul class="home-links">
      {links.map(({ path, label }) => (
        <li key={path + label.fr}>
          <a href={visit.href(path)}>{label[visit.lang]}</a>
        </li>
      ))}
    </ul>
  );
}

function Figures({ visit, homes }: Props): VNode | null {
  const { lang } = visit;
  const figures = distinctLinks(
    withTotals(
      homes.flatMap(({ mandate, figures }) =>
        figures.map((one) => ({ ...one, owner: mandate.organisationName })),
      ),
    ),
  ).slice(0, figuresShown);
  if (figures.length === 0) return null;
  const several = new Set(figures.map((one) => one.owner)).size > 1;
  return (
    <ul class="home-figures" aria-label={workspaceWords.figures[lang]}>
      {figures.map(({ path, label, value, owner }) => (
        <li key={path + label.fr}>
          <a href={visit.href(path)}>
            {label[lang]}{' '}
            <strong>{typeof value === 'number' ? formatNumber(value, lang) : value[lang]}</strong>{' '}
            {several && <small>{organisationNameIn(owner, lang)}</small>}
          </a>
        </li>
      ))}
    </ul>
  );
}

function FirstSteps({ visit, steps }: { visit: Visit; steps: readonly FirstStep[] }): VNode {
  const w = inLang(workspaceWords, visit.lang);
  const left = steps.filter((one) => !one.done);
  const done = steps.length - left.length;
  return (
    <Card id="debut" title={w.firstSteps}>
      <label class="progress">
        <span class="muted">{w.stepsDone(done, steps.length)}</span>
        <progress value={done} max={steps.length} />
      </label>
      <Links visit={visit} links={left} />
    </Card>
  );
}

function Decisions({ visit, homes }: Props): VNode | null {
  const { lang } = visit;
  const decisions = distinctLinks(homes.flatMap((one) => one.decisions))
    .toSorted((a, b) => b.day.localeCompare(a.day))
    .slice(0, decisionsShown);
  if (decisions.length === 0) return null;
  return (
    <Card id="decisions" title={workspaceWords.decisions[lang]}>
      <ul class="home-list">
        {decisions.map(({ path, label, day }) => (
          <li key={path}>
            <a href={visit.href(path)}>{label[lang]}</a>
            <p class="muted">
              <time datetime={day}>{formatPartialDate(day, lang)}</time>
            </p>
          </li>
        ))}
      </ul>
    </Card>
  );
}

function Changes({ visit, homes }: Props): VNode {
  const { lang } = visit;
  const w = inLang(workspaceWords, lang);
  const bySeq = new Map(homes.flatMap((one) => one.changes ?? []).map((one) => [one.seq, one]));
  const changes = [...bySeq.values()].sort((a, b) => Number(b.seq - a.seq)).slice(0, changesShown);
  return (
    <Card id="activite" title={w.changes}>
      {changes.length === 0 ? (
        <p class="muted">{w.noChange}</p>
      ) : (
        <ul class="home-list">
          {changes.map(({ seq, path, label, subjectName, author, at }) => (
            <li key={seq}>
              <a href={visit.href(path)}>
                {label[lang]}
                {subjectName && ` · ${subjectName}`}
              </a>
              <p class="muted">
                {author && `${author} · `}
                <time datetime={at.toISOString()}>{formatInstant(at, lang)}</time>
              </p>
            </li>
          ))}
        </ul>
      )}
    </Card>
  );
}

function TaskList({ visit, tasks }: { visit: Visit; tasks: readonly ListedTask[] }): VNode {
  const w = inLang(peopleWords, visit.lang);
  if (tasks.length === 0) return <p class="muted">{w.noTask}</p>;
  const today = civilDay(visit.ctx.now());
  const several = new Set(tasks.map((task) => task.organisationName)).size > 1;
  const { rows, links } = paged(visit, tasks, { label: w.tasksTitle, anchor: 'taches' });
  return (
    <>
      <ul class="workspace-tasks">
        {rows.map(({ path, label, due, organisationName }) => (
          <li class="task" key={path + label.fr}>
            <span>
              <a class="task-name" href={visit.href(path)}>
                {label[visit.lang]}
              </a>{' '}
              {several && <small class="muted">{organisationNameIn(organisationName, visit.lang)}</small>}
            </span>
            {due !== null && (
              <span>
                <time class="badge" data-tone={due <= today ? 'warning' : 'info'} datetime={due}>
                  {due < today ? w.overdue : w.due} {formatPartialDate(due, visit.lang)}
                </time>
              </span>
            )}
          </li>
        ))}
      </ul>
      {links}
    </>
  );
}

function Mandates({ visit }: { visit: Visit }): VNode {
  return (
    <Card id="mandates" title={peopleWords.mandatesTitle[visit.lang]}>
      <MandateCards visit={visit} />
    </Card>
  );
}

/** The viewer's mandates in force, and the optional choice of a preferred one. */
function MandateCards({ visit }: { visit: Visit }) {
  const w = inLang(peopleWords, visit.lang);
  const { mandates, acting } = visit.viewer;
  if (mandates.length === 0) {
    return (
      <div class="empty">
        <h3>{w.noMandate}</h3>
        <p>{w.noMandateHint}</p>
      </div>
    );
  }
  return (
    <>
      <ul class="home-list">
        {mandates.map((mandate) => (
          <li key={mandate.id}>
            <h3>{roleTitle(mandate.role, visit.lang)}</h3>
            <p>{organisationNameIn(mandate.organisationName, visit.lang)}</p>
            <p class="muted">{roleDeeds[mandate.role][visit.lang]}</p>
          </li>
        ))}
      </ul>
      {mandates.length > 1 && (
        <details class="question-more">
          <summary>{w.preference}</summary>
          <div class="stack" data-gap="small">
            <p>{w.automatic}</p>
            {mandates
              .filter((mandate) => mandate.id !== acting?.id)
              .map((mandate) => (
                <form class="row" method="post" action={visit.href('/mandat')} key={mandate.id}>
                  <input type="hidden" name="mandate" value={mandate.id} />
                  <button
                    type="submit"
                    class="button"
                    data-kind="secondary"
                    aria-describedby={`m-${mandate.id}`}
                  >
                    {w.actAs}
                  </button>
                  <span id={`m-${mandate.id}`}>
                    {roleWithOrganisation(roleTitle(mandate.role, visit.lang), mandate.organisationName)}
                  </span>
                </form>
              ))}
          </div>
        </details>
      )}
    </>
  );
}
