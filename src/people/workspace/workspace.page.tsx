import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay, formatDay, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { HomeCard } from '#kit/http/home-cards.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type {
  FirstStep,
  HomeLine,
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
import { demoAdvice } from '../sign-in/demo-advice.component.tsx';
import { type Change, changesShown } from './changes.queries.ts';
import { HostingWarning } from './hosting-warning.component.tsx';
import { workspaceWords } from './messages.ts';
import { distinctLinks, type ListedTask, tasksByDueDate, withTotals } from './tasks.rules.ts';

/** What the first page shows for one mandate. */
export interface MandateHome extends MandateWorkspace {
  readonly cards: readonly HomeCard[];
  readonly lines: readonly HomeLine[];
  readonly firstSteps: readonly FirstStep[];
  readonly figures: readonly KeyFigure[];
  readonly decisions: readonly RecentDecision[];
  /** Null for a role that follows no changes. */
  readonly changes: readonly Change[] | null;
}

const figuresShown = 6;
const decisionsShown = 5;

/** GET /mon-espace: what waits for this person, what is under way, and what their team changed lately. */
export function showWorkspace(homesOf: (visit: Visit) => Promise<MandateHome[]>): Screen {
  return async (visit) => {
    const { lang, viewer, ctx } = visit;
    const w = inLang(peopleWords, lang);
    const [homes, problems] = await Promise.all([homesOf(visit), hostingProblemsFor(visit)]);
    const advice = await demoAdvice(visit);
    return page(visit, {
      title: w.spaceTitle,
      heading: {
        kicker: [viewer.name && w.spaceLead(viewer.name), formatDay(ctx.now(), lang)]
          .filter(Boolean)
          .join(' · '),
      },
      body: (
        <>
          {problems.map((problem) => (
            <HostingWarning key={problem.code} lang={lang} problem={problem} />
          ))}
          {advice}
          {homes.length === 0 ? (
            <Mandates visit={visit} />
          ) : (
            <Home visit={visit} homes={homes} hasAdvice={advice !== null} />
          )}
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

function Home({ visit, homes, hasAdvice }: Props & { readonly hasAdvice: boolean }): VNode {
  const w = inLang(workspaceWords, visit.lang);
  const tools = distinctLinks(homes.flatMap((one) => one.tools));
  const shortcuts = tools.filter((one) => one.kind === 'shortcut');
  const guides = tools.filter((one) => one.kind === 'guide');
  const steps = distinctLinks(homes.flatMap((one) => one.firstSteps));
  return (
    <div class="home-columns">
      <div>
        {steps.some((one) => !one.done) && <FirstSteps visit={visit} steps={steps} />}
        <OwnCards visit={visit} homes={homes} />
        {(!hasAdvice || homes.some((one) => one.tasks.length > 0)) && <Tasks visit={visit} homes={homes} />}
        <Decisions visit={visit} homes={homes} />
      </div>
      <div>
        <Lines visit={visit} homes={homes} />
        <Figures visit={visit} homes={homes} />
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
      {homes.some((one) => one.changes) && <Changes visit={visit} homes={homes} />}
    </div>
  );
}

/** Once for each organisation, whatever the number of roles held in it. */
function OwnCards({ visit: { lang }, homes }: Props): VNode {
  const all = homes.flatMap(({ mandate, cards }) => cards.map((card) => ({ ...card, mandate })));
  const cards = [
    ...new Map(all.map((one) => [`${one.mandate.organisationId} ${one.title.fr}`, one])).values(),
  ];
  const several = new Set(cards.map((one) => one.mandate.organisationId)).size > 1;
  return (
    <>
      {cards.map(({ title, body, mandate }, rank) => (
        <Card
          key={rank}
          id={`jour-${rank}`}
          title={
            several ? `${title[lang]} · ${organisationNameIn(mandate.organisationName, lang)}` : title[lang]
          }
        >
          {body}
        </Card>
      ))}
    </>
  );
}

/** « À faire » says that there is nothing to do only if no other card has anything. */
function Tasks({ visit, homes }: Props): VNode {
  const all = tasksByDueDate(homes);
  const byCard = Map.groupBy(all, (task) => task.card?.[visit.lang]);
  const others = byCard.get(undefined) ?? [];
  const isIdle = all.length === 0 && !homes.some((one) => one.cards.some((card) => card.isWaiting));
  const title = peopleWords.tasksTitle[visit.lang];
  return (
    <>
      {[...byCard].map(
        ([card, tasks], rank) =>
          card && (
            <Card key={card} id={`taches-${rank}`} title={card}>
              <TaskList visit={visit} tasks={tasks} label={card} anchor={`taches-${rank}`} />
            </Card>
          ),
      )}
      {(others.length > 0 || isIdle) && (
        <Card id="taches" title={title}>
          <TaskList visit={visit} tasks={others} label={title} anchor="taches" />
        </Card>
      )}
    </>
  );
}

function Lines({ visit, homes }: Props): VNode {
  const { lang } = visit;
  const lines = distinctLinks(
    homes.flatMap(({ mandate, lines }) => lines.map((one) => ({ ...one, owner: mandate.organisationName }))),
  );
  const several = new Set(lines.map((one) => one.owner)).size > 1;
  return (
    <>
      {[...Map.groupBy(lines, (one) => one.card[lang])].map(([title, own], rank) => (
        <Card key={title} id={`en-cours-${rank}`} title={title}>
          <ul class="home-list" data-kind="lines">
            {own.map(({ path, label, detail, action, owner }) => (
              <li key={path}>
                <a href={visit.href(path)}>{label[lang]}</a>
                {detail && (
                  <p class="muted">
                    {detail[lang]}
                    {several && ` · ${organisationNameIn(owner, lang)}`}
                  </p>
                )}
                {action && (
                  <a class="button" data-kind="secondary" href={visit.href(action.path)}>
                    {action.label[lang]}
                    <span class="visually-hidden">, {label[lang]}</span>
                  </a>
                )}
              </li>
            ))}
          </ul>
        </Card>
      ))}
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

function Links({
  visit,
  links,
}: {
  visit: Visit;
  links: readonly (Link & Pick<FirstStep, 'detail'>)[];
}): VNode {
  return (
    <ul class="home-links">
      {links.map(({ path, label, detail }) => (
        <li key={path + label.fr}>
          <a href={visit.href(path)}>{label[visit.lang]}</a>
          {detail && <p class="muted">{detail[visit.lang]}</p>}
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
    <Card id="chiffres" title={workspaceWords.figures[lang]}>
      <ul class="home-figures">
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
    </Card>
  );
}

function FirstSteps({ visit, steps }: { visit: Visit; steps: readonly FirstStep[] }): VNode {
  const w = inLang(workspaceWords, visit.lang);
  const left = steps.filter((one) => !one.done).sort((a, b) => Number(!a.isFirst) - Number(!b.isFirst));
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

interface TaskListProps {
  readonly visit: Visit;
  readonly tasks: readonly ListedTask[];
  readonly label: string;
  readonly anchor: string;
}

function TaskList({ visit, tasks, ...list }: TaskListProps): VNode {
  const w = inLang(peopleWords, visit.lang);
  if (tasks.length === 0) return <p class="muted">{w.noTask}</p>;
  const today = civilDay(visit.ctx.now());
  const several = new Set(tasks.map((task) => task.organisationName)).size > 1;
  const { rows, links } = paged(visit, tasks, list);
  return (
    <>
      <ul class="workspace-tasks">
        {rows.map(({ path, label, detail, due, organisationName }) => (
          <li class="task" key={path + label.fr}>
            <span>
              <a class="task-name" href={visit.href(path)}>
                {label[visit.lang]}
              </a>{' '}
              {several && <small class="muted">{organisationNameIn(organisationName, visit.lang)}</small>}
              {detail && <small class="task-detail muted">{detail[visit.lang]}</small>}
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
