import type { VNode } from 'preact';
import { Mark } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { HiddenFields } from '#kit/lists/hidden-fields.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { survivorOf } from '#register/actors/actors/lookup.queries.ts';
import { datePhrase } from '#register/actors/core/date-phrase.rules.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { sourceName } from '#register/actors/core/source-name.rules.ts';
import { territoryUrl } from '#register/actors/core/territory.page.ts';
import { relationTypes } from '#register/actors/core/vocabulary.rules.ts';
import { relationFileColumns } from '#register/actors/model/export-columns.rules.ts';
import { type ActorFilters, countFilters, filterParameters } from '#register/actors/model/filters.rules.ts';
import { addressWith, picturePaths } from '#register/actors/model/pictures.rules.ts';
import { SourceLink } from '#register/actors/sources/citation.component.tsx';
import type { Drawing, Href } from './drawing.component.tsx';
import { type GraphView, graphView } from './graph.queries.ts';
import { allDates, type GraphEdge, type GraphRequest, graphExtra, readGraph } from './graph.rules.ts';
import { graphWords, lookingWords } from './messages.ts';
import { pageSketch, sketchAt } from './posters/canvas.component.tsx';
import { graphFacts, graphPicture, graphTitle } from './posters/graph.component.tsx';
import { PosterLinks } from './posters/poster-links.component.tsx';

type FormProps = {
  visit: Visit;
  filters: ActorFilters;
  request: GraphRequest;
  view: GraphView;
  today: string;
};

/** Which links, when, around whom: one form sent by GET, so that a graph can be kept as an address. */
export function GraphForm({ visit, filters, request, view, today }: FormProps) {
  const { lang } = visit;
  const w = inLang(graphWords, lang);
  const { types, moment, around } = request;
  const chosen = moment.kind === 'all' ? allDates : moment.kind === 'year' ? String(moment.year) : '';
  return (
    <form
      class="panel graph-form"
      method="get"
      action={visit.href(picturePaths.graph)}
      aria-label={w.typeLegend}
    >
      <HiddenFields parameters={filterParameters(filters)} />
      <fieldset>
        <legend>{w.typeLegend}</legend>
        <ul class="choice-row">
          {view.types.map((type) => (
            <li key={type} class="choice">
              <input
                type="checkbox"
                id={`type-${type}`}
                name="type"
                value={type}
                checked={types.includes(type)}
              />
              <label for={`type-${type}`}>{relationTypes[type].outward[lang]}</label>
            </li>
          ))}
        </ul>
      </fieldset>
      <div class="row">
        <div class="field">
          <label for="annee">{w.year}</label>
          <select id="annee" name="annee">
            <option value="">{w.today}</option>
            {yearsOf(view.years, today, moment.kind === 'year' ? moment.year : null).map((year) => (
              <option key={year} value={year} selected={chosen === String(year)}>
                {w.inYear(year)}
              </option>
            ))}
            <option value={allDates} selected={chosen === allDates}>
              {w.always}
            </option>
          </select>
        </div>
        <div class="field">
          <label for="autour">{w.centre}</label>
          <select id="autour" name="autour">
            <option value="">{w.nobody}</option>
            {view.centres.map((one) => (
              <option key={one.slug} value={one.slug} selected={one.slug === around}>
                {one.name}
              </option>
            ))}
          </select>
        </div>
        <button class="button" data-kind="secondary" type="submit">
          {w.apply}
        </button>
        {(around !== null || types.length > 0 || chosen !== '') && (
          <a href={visit.href(picturePaths.graph)}>{w.wholeGraph}</a>
        )}
      </div>
    </form>
  );
}

/** Every year from the first dated link to today's, latest first. */
function yearsOf(dated: readonly number[], today: string, asked: number | null): number[] {
  const last = Math.max(Number(today.slice(0, 4)), asked ?? 0);
  const first = Math.max(Math.min(last, asked ?? last, ...dated), last - 100);
  return Array.from({ length: last - first + 1 }, (_one, rank) => last - rank);
}

const rowsMax = 400;

/** The links that a graph draws, in rows, each with its source. */
export function LinkTable({ visit, edges }: { visit: Visit; edges: readonly GraphEdge[] }) {
  const { lang } = visit;
  const w = inLang(graphWords, lang);
  if (edges.length === 0) return null;
  return (
    <DataTable
      id="links"
      caption={w.caption}
      note={edges.length > rowsMax && w.rowsCut(formatNumber(rowsMax, lang))}
      dense
      scroll
      rows={edges.slice(0, rowsMax)}
      columns={[
        {
          head: w.from,
          cell: ({ link }) => <a href={visit.href(`/acteurs/${link.from.slug}`)}>{link.from.name}</a>,
        },
        { head: w.type, cell: ({ link }) => relationTypes[link.type].outward[lang] },
        {
          head: w.to,
          cell: ({ link }) => <a href={visit.href(`/acteurs/${link.to.slug}`)}>{link.to.name}</a>,
        },
        { head: w.when, cell: ({ link }) => datePhrase(link.type, link.fromDate, link.untilDate, lang) },
        {
          head: w.source,
          cell: ({ link }) => (
            <>
              <SourceLink source={link.source} title={sourceName(link.source)}>
                {link.source.publisher}
              </SourceLink>{' '}
              <Mark visit={{ lang }} mark={link.mark} />
            </>
          ),
        },
      ]}
    />
  );
}

/** The links of the actors asked for, at a moment, of some types, around somebody. */
export async function drawGraph(visit: Visit, filters: ActorFilters, href: Href): Promise<Drawing> {
  const { lang } = visit;
  const w = inLang(graphWords, lang);
  const today = civilDay(visit.ctx.now());
  const read = readGraph(visit.url.searchParams, today);
  // An address kept from before its actor was merged goes on answering.
  const around = read.around === null ? null : ((await survivorOf(visit.ctx, read.around)) ?? read.around);
  const asked = { ...read, around };
  const view = await graphView(visit.ctx, filters, { types: read.types, moment: read.moment, around });
  const { whole, hubs } = view;
  const request = { ...asked, around: whole.centre?.slug ?? null };
  const lost = asked.around !== null && whole.centre === null ? [w.AROUND_UNKNOWN(asked.around)] : [];
  const picture = graphPicture(hubs, (slug) =>
    addressWith(picturePaths.graph, filters, graphExtra({ ...request, around: slug })),
  );
  const isFew = countFilters(filters) + graphExtra(request).length === 0 && whole.edges.length < fewLinks;
  const mayEdit = may(visit.viewer, registerPermissions, 'actor.edit', visit.ctx.territory?.id);
  return {
    title: whole.centre === null ? graphTitle(whole, lang) : w.around(whole.centre.name),
    lead: lookingWords.graphLead[lang],
    notices: [...asked.notices.map((one) => w[one.code](one.value)), ...lost],
    extra: graphExtra(request),
    controls: view.types.length > 0 && <GraphForm {...{ visit, filters, request, view, today }} />,
    tools: hubs.length > 0 && (
      <PosterLinks visit={visit} picture="graph" filters={filters} extra={graphExtra(request)} />
    ),
    answer: isFew && mayEdit && <AddLinks visit={visit} />,
    sketch: hubs.length > 0 ? await pageSketch(visit, picture) : null,
    print: async () => ({
      sketch: await sketchAt(visit.ctx, picture, 'print', lang, href),
      facts: graphFacts(view, 'print', lang),
    }),
    facts: graphFacts(view, 'wide', lang),
    legend: null,
    table: <LinkTable visit={visit} edges={whole.edges} />,
    file: {
      columns: relationFileColumns.map((one) => one.name),
      // Only the CSV reads them.
      rows: {
        *[Symbol.iterator]() {
          for (const { link } of whole.edges)
            yield relationFileColumns.map((one) => one.cell(link, territoryUrl(visit)));
        },
      },
    },
    credits: [],
    live: null,
    moreFiles: [],
  };
}

/** Under this, the team is told how to add links. */
const fewLinks = 15;

function AddLinks({ visit }: { visit: Visit }): VNode {
  const w = inLang(graphWords, visit.lang);
  return (
    <Notice kind="info" text={w.few}>
      <p>
        <a href={visit.href('/territoire/acteurs')}>{w.openTable}</a>
      </p>
    </Notice>
  );
}
