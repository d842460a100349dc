// The body of the plan's page.
import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { FormState } from '#kit/http/form.ts';
import { BlockDrawing } from '#kit/ui/block.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { planBlock, targetText } from './blocks.rules.ts';
import { Cell, type Grid, type GridRow, gridOf, RowFaults, SeenCells } from './cell.component.tsx';
import { headRow } from './cell-names.rules.ts';
import { PlanRemarks } from './check.component.tsx';
import { planWords } from './page.messages.ts';
import { planForms, planPath } from './paths.rules.ts';
import { ActionsTable, FundingTable, type PlanView, tableRows } from './tables.component.tsx';

const mainTargetsMax = 10;
const yearsBesideRemarks = 3;

function Head({ view, grid, row }: { view: PlanView; grid: Grid; row: GridRow }): VNode {
  const { visit, slug, plan } = view;
  const w = inLang(planWords, grid.lang);
  const summary = planBlock('summary', plan, grid.lang);
  const link = (below: string, label: string): VNode => (
    <li key={below}>{view.hasForms ? <a href={visit.href(planPath(slug, below))}>{label}</a> : label}</li>
  );
  const targets = plan.targets.filter(({ actionId }) => actionId === null);
  return (
    <div class="panel plan-head">
      <div>
        <h2>{w.ambition}</h2>
        <Cell grid={grid} row={row} column="ambition" placeholder={w.ambitionHint} />
        <RowFaults grid={grid} row={row} />
        <ul class="plan-links">
          {targets.slice(0, mainTargetsMax).map((target) => link(target.id, targetText(target, grid.lang)))}
          {targets.length > mainTargetsMax && (
            <li>
              <a href={visit.href(`/candidatures/${slug}/dossier/engagements`)}>
                {w.allTargets(targets.length)}
              </a>
            </li>
          )}
          {view.hasForms && [link(planForms.target, w.addMainTarget), link(planForms.head, w.editHead)]}
        </ul>
      </div>
      {summary && <BlockDrawing block={summary} lang={grid.lang} />}
    </div>
  );
}

function Team({ view: { visit, slug, plan } }: { readonly view: PlanView }): VNode {
  const { lang } = visit;
  const w = inLang(planWords, lang);
  const { posts, board, place } = plan;
  const seats = board.reduce((total, college) => total + college.seats, 0);
  const people = [
    posts.length > 0 && w.posts(posts.length, posts.filter((post) => !post.isFilled).length),
    seats > 0 && w.seats(seats),
  ];
  const building = [
    place?.name,
    place?.squareMetres && `${formatNumber(place.squareMetres, lang)}\u00a0m²`,
    place?.opening && formatPartialDate(place.opening, lang),
  ];
  const lines = [people.filter(Boolean).join(' · '), building.filter(Boolean).join(', ')].filter(Boolean);
  return (
    <Card
      id="plan-team"
      title={w.team}
      link={{ href: visit.href(planPath(slug, 'equipe')), label: w.editTeam }}
    >
      {(lines.length > 0 ? lines : [w.noTeam]).map((line) => (
        <p key={line}>{line}</p>
      ))}
    </Card>
  );
}

interface Props {
  readonly view: PlanView;
  /** Null when the plan can only be read. */
  readonly state: FormState | null;
  /** The links between the pages of each table. */
  readonly actionPages: ComponentChildren;
  readonly linePages: ComponentChildren;
}

export function PlanOverview({ view, state, actionPages, linePages }: Props): VNode {
  const { visit, slug, plan } = view;
  const w = inLang(planWords, visit.lang);
  const grid = gridOf(visit.lang, state);
  const head = { id: headRow, title: '', texts: { ambition: plan.ambition } };
  const funders = planBlock('funders', plan, visit.lang);
  const addFunding = { href: visit.href(planPath(slug, planForms.funding)), label: w.addFunding };
  return (
    <div id="plan" class="plan">
      {state && <SeenCells grid={grid} rows={[head, ...tableRows(view)]} />}
      <Head view={view} grid={grid} row={head} />
      <Card id="actions" title={w.actionsTitle}>
        <ActionsTable view={view} grid={grid} />
        {actionPages}
        {state && <p class="plan-help">{w.help}</p>}
      </Card>
      <div class="plan-money" data-wide={plan.years.length > yearsBesideRemarks ? '' : undefined}>
        <Card id="financeurs" title={w.fundersTitle} link={view.hasForms && addFunding}>
          {funders && <BlockDrawing block={funders} lang={visit.lang} />}
          <FundingTable view={view} grid={grid} />
          {linePages}
        </Card>
        <div class="plan">
          {state && <PlanRemarks visit={visit} slug={slug} plan={plan} findings={view.findings} />}
          <Team view={view} />
        </div>
      </div>
    </div>
  );
}
