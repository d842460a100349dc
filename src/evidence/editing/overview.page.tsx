import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { groupedTab, tab, type WorkspaceSource } from '#kit/http/workspace.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import {
  figureAddress,
  figureWithUnit,
  type Indicator,
  isInForce,
  type Source,
} from '../core/figure.rules.ts';
import { entryWords } from '../core/forms.messages.ts';
import { figurePageWords } from '../core/messages.ts';
import { managePaths, type Owner } from '../core/owner.rules.ts';
import { editVerbs, evidencePermissions } from '../core/permissions.ts';
import { listEvents, type TimelineEvent } from '../events/queries.ts';
import { type CitedFigure, readFigures } from '../figures/queries.ts';
import { SourceLine } from '../sources/citation.component.tsx';
import { sourcesById } from '../sources/queries.ts';

/** All that the acting mandate's organisation owns. Forms look records up here, so another's is never found. */
export interface Owned {
  readonly owner: Owner;
  readonly indicators: readonly Indicator[];
  readonly figures: readonly CitedFigure[];
  readonly sources: readonly Source[];
  readonly events: readonly TimelineEvent[];
  readonly crumbs: readonly Crumb[];
}

export async function loadOwned({ ctx, viewer, path, lang }: Visit): Promise<Owned> {
  const kind = path.startsWith(managePaths.programme) ? 'programme' : 'territory';
  const territoryId = kind === 'territory' ? found(ctx.territory).id : undefined;
  if (!viewer.acting || !may(viewer, evidencePermissions, editVerbs[kind], territoryId))
    throw new Stop('FORBIDDEN');
  const { organisationId: id, organisationSlug: slug, organisationName: name } = viewer.acting;
  const [all, sources, events] = await Promise.all([
    readFigures(ctx, { owners: { only: id } }),
    sourcesById(ctx, { only: id }),
    listEvents(ctx, slug),
  ]);
  return {
    owner: { kind, id, slug, name },
    indicators: all.map((one) => one.indicator),
    figures: all.flatMap(({ indicator, figures }) => figures.map((figure) => ({ indicator, figure }))),
    sources: [...sources.values()],
    events,
    crumbs: [{ path: managePaths[kind], label: entryWords[kind][lang] }],
  };
}

/** The same, with the record that the address names; `before` is null at the address that adds one. */
export async function loadEdited<T extends { readonly id: string }>(
  visit: Visit,
  among: (owned: Owned) => readonly T[],
): Promise<Owned & { before: T | null }> {
  const owned = await loadOwned(visit);
  const id = visit.params['id'];
  return { ...owned, before: id === undefined ? null : found(among(owned).find((one) => one.id === id)) };
}

interface Props {
  readonly visit: Visit;
  readonly owned: Owned;
}

/** An organisation's figures, indicators, sources and events, each with the links that change it. */
export const manageFigures: Screen = async (visit) => {
  const w = inLang(entryWords, visit.lang);
  const owned = await loadOwned(visit);
  const { kind, name } = owned.owner;
  const base = managePaths[kind];
  return page(visit, {
    title: w[kind],
    crumbs: [{ path: '/chiffres', label: figurePageWords.title[visit.lang] }],
    heading: { kicker: visit.viewer.mandates.length > 1 && name, lead: w.manageLead },
    actions: [
      { path: `${base}/nouveau`, label: w.addFigure, main: true },
      { path: `${base}/indicateurs/nouveau`, label: w.addIndicator },
      { path: `${base}/sources/nouvelle`, label: w.addSource },
      kind === 'territory' && { path: `${base}/evenements/nouveau`, label: w.addEvent },
    ],
    body: (
      <>
        <Figures visit={visit} owned={owned} />
        <OtherRecords visit={visit} owned={owned} />
      </>
    ),
  });
};

function Figures(props: Props): VNode {
  const { visit, owned } = props;
  const { lang } = visit;
  const w = inLang(entryWords, lang);
  return (
    <DataTable
      caption={w.figures}
      hideCaption
      empty={{
        title: w.noFigure,
        text: w.noFigureHint,
        action: { href: visit.href(`${managePaths[owned.owner.kind]}/nouveau`), label: w.addFirst },
      }}
      rows={owned.figures.filter((one) => isInForce(one.figure))}
      columns={[
        {
          head: w.indicator,
          cell: ({ indicator, figure }) => (
            <a href={visit.href(figureAddress(indicator, figure))}>{indicator.name[lang]}</a>
          ),
        },
        {
          head: w.value,
          cell: ({ indicator, figure }) => figureWithUnit(figure, indicator, lang),
        },
        { head: w.perimeter, cell: ({ figure }) => figure.perimeter[lang] },
        {
          head: w.asOf,
          cell: ({ figure }) => <span class="nowrap">{formatPartialDate(figure.asOf, lang)}</span>,
        },
        actions(props, ({ figure }: CitedFigure) => ({
          [w.correct]: `valeurs/${figure.id}`,
          [w.withdraw]: `valeurs/${figure.id}/retrait`,
        })),
      ]}
    />
  );
}

function OtherRecords(props: Props): VNode {
  const { visit, owned } = props;
  const { lang } = visit;
  const w = inLang(entryWords, lang);
  return (
    <>
      <FilledTable
        caption={w.indicators}
        rows={owned.indicators}
        columns={[
          { head: w.indicator, cell: (one) => one.name[lang] },
          { head: w.definition, cell: (one) => one.definition[lang] },
          actions(props, ({ id, slug }: Indicator) => ({
            [w.edit]: `indicateurs/${id}`,
            [w.addValue]: `nouveau?indicateur=${slug}`,
          })),
        ]}
      />
      <FilledTable
        caption={w.sources}
        rows={owned.sources}
        columns={[
          { head: w.source, cell: (one) => <SourceLine visit={visit} source={one} /> },
          actions(props, ({ id }: { id: string }) => ({ [w.edit]: `sources/${id}` })),
        ]}
      />
      <FilledTable
        caption={w.events}
        rows={owned.events}
        columns={[
          { head: w.title, cell: (one) => one.title[lang] },
          { head: w.at, cell: (one) => one.dateWords?.[lang] ?? formatPartialDate(one.at, lang) },
          actions(props, ({ id }: { id: string }) => ({
            [w.edit]: `evenements/${id}`,
            [w.withdraw]: `evenements/${id}/retrait`,
          })),
        ]}
      />
    </>
  );
}

function FilledTable<Row>(table: Parameters<typeof DataTable<Row>>[0]): VNode | null {
  return table.rows.length === 0 ? null : <DataTable {...table} />;
}

/** The last column of a table: `links` gives each link's text and its path below this page. */
function actions<Row>({ visit, owned }: Props, links: (row: Row) => Record<string, string>): Column<Row> {
  const base = visit.href(managePaths[owned.owner.kind]);
  return {
    head: entryWords.actions[visit.lang],
    cell: (row) => (
      <div class="figure-actions">
        {Object.entries(links(row)).map(([label, path]) => (
          <a key={path} href={`${base}/${path}`}>
            {label}
          </a>
        ))}
      </div>
    ),
  };
}

export const workspace: WorkspaceSource = {
  tools: (viewer) =>
    (['territory', 'programme'] as const)
      .filter((kind) => may(viewer, evidencePermissions, editVerbs[kind]))
      .map((kind) =>
        kind === 'territory'
          ? groupedTab('collection', 'figures', managePaths[kind], entryWords.territory)
          : tab('site', managePaths[kind], { fr: 'Chiffres du programme', en: 'Programme figures' }),
      ),
  tasks: async () => [],
};
