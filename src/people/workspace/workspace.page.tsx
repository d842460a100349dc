import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { redirect } from '#kit/http/answers.ts';
import { confirmationOf } from '#kit/http/just-saved.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { HostingProblem, Link } from '#kit/http/workspace.ts';
import { sections } from '#kit/http/workspace-sections.ts';
import { Icon } from '#kit/ui/icons/icon.tsx';
import { organisationNameIn } from '#kit/ui/organisation-name.ts';
import { page } from '#kit/ui/page.tsx';
import { Card, CardRows } from '#kit/ui/record/card.tsx';
import { FigureRow } from '#kit/ui/record/figure-row.tsx';
import { peopleWords } from '../core/messages.ts';
import { demoAdvice } from '../sign-in/demo-advice.component.tsx';
import { type HomeProps, homesWith, type MandateHome } from './home.component.ts';
import { HostingWarning } from './hosting-warning.component.tsx';
import { applicationPath } from './menu.rules.ts';
import { workspaceWords } from './messages.ts';
import { Recent } from './recent.component.tsx';
import { Roles } from './roles.component.tsx';
import { ActionButton, FirstSteps, TaskList } from './task-list.component.tsx';
import { distinctLinks, withTotals } from './tasks.rules.ts';

const figuresShown = 6;

/** GET /mon-espace: what waits for this person, their figures, what is under way, and what happened lately. */
export function showWorkspace(homesOf: (visit: Visit) => Promise<MandateHome[]>): Screen {
  return async (visit) => {
    const { lang, viewer, ctx } = visit;
    const w = inLang(peopleWords, lang);
    const [homes, problems] = await Promise.all([homesOf(visit), hostingProblemsFor(visit)]);
    const advice = await demoAdvice(visit);
    const tools = distinctLinks(homes.flatMap((one) => one.tools));
    const shortcuts = tools.filter((one) => one.kind === 'shortcut');
    const steps = distinctLinks(homes.flatMap((one) => one.firstSteps));
    const application = applicationPath(visit.site.menu);
    // An administrator was told at the set-up how to sign in again. A colleague learns it here.
    const mustRead = administers(visit) ? problems.length > 0 : steps.some((one) => one.isFirst && !one.done);
    const isPlainOpening = visit.request.method === 'GET' && !visit.url.search && !confirmationOf(visit);
    if (application && isPlainOpening && !mustRead) return redirect(visit, application);
    const isStarting = steps.some((one) => !one.done);
    const roles = <Roles visit={visit} guides={tools.filter((one) => one.kind === 'guide')} />;
    const hasNoTask = advice !== null && homes.every((one) => one.tasks.length === 0);
    return page(visit, {
      title: application ? sections.inbox.label[lang] : w.spaceTitle,
      heading: {
        kicker: [viewer.name && w.spaceLead(viewer.name), formatDay(ctx.now(), lang)]
          .filter(Boolean)
          .join(' · '),
      },
      actions: [shortcuts.length > 0 && <Create visit={visit} links={shortcuts} />],
      body:
        homes.length === 0 ? (
          roles
        ) : (
          <>
            {problems.map((problem) => (
              <HostingWarning key={problem.code} lang={lang} problem={problem} />
            ))}
            {hasNoTask && advice}
            {!application && <OwnCards visit={visit} homes={homes} part="summaries" />}
            {isStarting && <FirstSteps visit={visit} steps={steps} />}
            <TaskList visit={visit} homes={homes} hidesEmpty={isStarting || hasNoTask} />
            <Figures visit={visit} homes={homes} />
            <OwnCards visit={visit} homes={homes} part="cards" />
            <Lines visit={visit} homes={homes} />
          </>
        ),
      side: homes.length > 0 && (
        <>
          {!hasNoTask && advice}
          <Recent visit={visit} homes={homes} />
          {roles}
        </>
      ),
    });
  };
}

const administers = ({ viewer }: Visit): boolean =>
  viewer.mandates.some((one) => one.role === 'administrator');

async function hostingProblemsFor(visit: Visit): Promise<readonly HostingProblem[]> {
  const { site } = visit;
  if (!administers(visit)) return [];
  const problems = (await site.hostingProblems?.()) ?? [];
  // Anybody can be the administrator of a public demo, and the other problems name the server's paths.
  return site.demo && site.publicDemo ? problems.filter((one) => one.code === 'example') : problems;
}

/** The page's dark button: a menu, unless there is only one thing to create. */
function Create({ visit: { href, lang }, links }: { visit: Visit; links: readonly Link[] }): VNode {
  const anchors = links.map(({ path, label }) => (
    <a key={path} class={links.length === 1 ? 'button' : undefined} href={href(path)}>
      {label[lang]}
    </a>
  ));
  if (links.length === 1) return <>{anchors}</>;
  return (
    <details id="outils" class="menu" name="menu">
      <summary class="button">
        <Icon name="plus" />
        {workspaceWords.create[lang]}
      </summary>
      <div class="menu-box">{anchors}</div>
    </details>
  );
}

function Figures({ visit: { href, lang }, homes }: HomeProps): VNode {
  const all = homes.flatMap(({ mandate, figures }) =>
    figures.map((one) => ({ ...one, owner: mandate.organisationName })),
  );
  const shown = distinctLinks(withTotals(all)).slice(0, figuresShown);
  const several = new Set(shown.map((one) => one.owner)).size > 1;
  const figures = shown.map(({ path, label, value, note, owner }) => ({
    label: label[lang],
    value: typeof value === 'number' ? formatNumber(value, lang) : value[lang],
    note: [note?.[lang], several && organisationNameIn(owner, lang)].filter(Boolean).join(' · '),
    href: href(path),
  }));
  return <FigureRow label={workspaceWords.figures[lang]} figures={figures} />;
}

function OwnCards({ visit: { lang }, homes, part }: HomeProps & { part: 'summaries' | 'cards' }): VNode {
  const owners = homesWith(homes, part);
  const cards = owners.flatMap(({ mandate, [part]: cards }) => {
    const owner = owners.length > 1 ? ` · ${organisationNameIn(mandate.organisationName, lang)}` : '';
    return cards.map((card) => ({ ...card, title: card.title + owner }));
  });
  return (
    <>
      {cards.map(({ title, link, body }, rank) => (
        <Card key={rank} id={`${part === 'cards' ? 'jour' : 'bilan'}-${rank}`} title={title} link={link}>
          {body}
        </Card>
      ))}
    </>
  );
}

function Lines({ visit, homes }: HomeProps): VNode {
  const { lang } = visit;
  const lines = distinctLinks(
    homes.flatMap(({ mandate, lines }) => lines.map((one) => ({ ...one, owner: mandate.organisationName }))),
  );
  const several = new Set(lines.map((one) => one.owner)).size > 1;
  return (
    <>
      {[...Map.groupBy(lines, (one) => one.card[lang])].map(([title, own], rank) => (
        <Card key={title} id={`en-cours-${rank}`} title={title}>
          <div data-kind="lines">
            <CardRows
              rows={own.map(({ path, label, detail, action, owner }) => ({
                text: label[lang],
                href: visit.href(path),
                detail: detail && detail[lang] + (several ? ` · ${organisationNameIn(owner, lang)}` : ''),
                end: action && <ActionButton visit={visit} action={action} about={label} />,
              }))}
            />
          </div>
        </Card>
      ))}
    </>
  );
}
