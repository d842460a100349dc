import { Mark } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { HiddenFields } from '#kit/lists/hidden-fields.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { survivorOf } from '../actors/lookup.queries.ts';
import { datePhrase } from '../core/date-phrase.rules.ts';
import { sourceName } from '../core/source-name.rules.ts';
import { territoryUrl } from '../core/territory.page.ts';
import { relationTypes } from '../core/vocabulary.rules.ts';
import { relationFileColumns } from '../model/export-columns.rules.ts';
import { type ActorFilters, filterParameters } from '../model/filters.rules.ts';
import { picturePaths } from '../model/pictures.rules.ts';
import type { Position } from '../places/contours.rules.ts';
import { SourceLink } from '../sources/citation.component.tsx';
import { type Drawing, type Href, PictureKey, type Sign, type Sketch } from './drawing.component.tsx';
import { type GraphView, graphView } from './graph.queries.ts';
import {
  type ActorGraph,
  allDates,
  type GraphEdge,
  type GraphNode,
  type GraphRequest,
  graphExtra,
  readGraph,
} from './graph.rules.ts';
import { fitInFrame, graphLayout } from './graph-layout.rules.ts';
import { graphWords, lookingWords } from './messages.ts';
import { type PlacedLabel, placeLabels, pushApart, tenth } from './placement.rules.ts';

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

const width = 1120;
const nameSize = 12;
/** The drawing is never shown under 0.85 of its size: so far apart, each mark can be pressed alone. */
const between = 28.5;

interface SketchProps {
  readonly graph: ActorGraph;
  readonly lang: Lang;
  readonly href: Href;
}

const at = (from: ReadonlyMap<string, Position>, slug: string): Position => from.get(slug) ?? [0, 0];

interface Placement {
  readonly places: ReadonlyMap<string, Position>;
  readonly labels: readonly PlacedLabel[];
}

/** A layout takes a tenth of a second and depends only on what is drawn. */
const placements = recentResults<Placement>(32);

/** The costly part, which a new name or kind does not change. */
const layouts = recentResults<ReadonlyMap<string, Position>>(32);

function placeNodes(
  nodes: readonly GraphNode[],
  pairs: readonly (readonly [string, string])[],
  height: number,
): Placement {
  const slugs = nodes.map((one) => one.slug);
  const links = pairs.toSorted();
  const layout = layouts(JSON.stringify([slugs.toSorted(), links]), () => graphLayout(slugs, links));
  const fitted = fitInFrame(layout, { width, height, margin: 60 });
  const marks = nodes.map((one) => {
    const [x, y] = at(fitted, one.slug);
    return { key: one.slug, x, y, radius: radiusOf(one) };
  });
  const places = pushApart(marks, { width, height, between });
  const labels = placeLabels(
    nodes.map((one) => {
      const [x, y] = at(places, one.slug);
      return { key: one.slug, text: one.name, x, y, radius: radiusOf(one) };
    }),
    { width, height, size: nameSize },
  );
  return { places, labels };
}

/** The graph as a drawing: actors as discs that lead to their page, links as lines, as many names as find room. */
export function graphSketch({ graph, lang, href }: SketchProps): Sketch | null {
  const { nodes, edges, centre } = graph;
  if (nodes.length === 0) return null;
  const height = nodes.length < 25 ? 560 : nodes.length < 80 ? 760 : 960;
  const pairs = edges.map(({ link }) => [link.from.slug, link.to.slug] as const);
  const { places, labels } = placements(JSON.stringify([nodes, pairs]), () =>
    placeNodes(nodes, pairs, height),
  );
  const radii = new Map(nodes.map((one) => [one.slug, radiusOf(one)]));
  const node = (
    <svg
      class="picture"
      data-wide="yes"
      viewBox={`0 0 ${width} ${height}`}
      aria-label={graphWords.caption[lang]}
    >
      <defs>
        <marker id="tip" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7" markerHeight="7" orient="auto">
          <path class="p-tip" d="M0 0L8 4L0 8Z" />
        </marker>
      </defs>
      <svg aria-hidden="true">
        {edges.map((edge) => (
          <Line key={edgeKey(edge)} edge={edge} places={places} radii={radii} lang={lang} />
        ))}
      </svg>
      {nodes.map((one) => (
        <Disc
          key={one.slug}
          one={one}
          place={at(places, one.slug)}
          isCentre={one.slug === centre?.slug}
          {...{ lang, href }}
        />
      ))}
      <svg aria-hidden="true">
        {labels.map(({ key, text, x, y, anchor }) => (
          <text key={key} class="p-halo" x={tenth(x)} y={tenth(y)} text-anchor={anchor}>
            {text}
          </text>
        ))}
      </svg>
    </svg>
  );
  return { width, height, node };
}

type LineProps = {
  edge: GraphEdge;
  places: ReadonlyMap<string, Position>;
  radii: ReadonlyMap<string, number>;
  lang: Lang;
};

/** From the edge of one disc to the edge of the other; a partnership has no direction, hence no tip. */
function Line({ edge, places, radii, lang }: LineProps) {
  const { link, undated } = edge;
  const [x1, y1] = places.get(link.from.slug) ?? [0, 0];
  const [x2, y2] = places.get(link.to.slug) ?? [0, 0];
  const long = Math.max(1, Math.hypot(x2 - x1, y2 - y1));
  const [ux, uy] = [(x2 - x1) / long, (y2 - y1) / long];
  const start = radii.get(link.from.slug) ?? 0;
  const end = (radii.get(link.to.slug) ?? 0) + 1;
  const said = relationTypes[link.type];
  return (
    <path
      class={undated ? 'p-link-undated' : 'p-link'}
      d={`M${tenth(x1 + ux * start)} ${tenth(y1 + uy * start)}L${tenth(x2 - ux * end)} ${tenth(y2 - uy * end)}`}
      marker-end={said.outward.fr === said.inward.fr ? undefined : 'url(#tip)'}
    >
      <title>
        {`${link.from.name}, ${said.outward[lang]} ${link.to.name}, ${datePhrase(link.type, link.fromDate, link.untilDate, lang)}`}
      </title>
    </path>
  );
}

type DiscProps = { one: GraphNode; place: Position; isCentre: boolean; lang: Lang; href: Href };

function Disc({ one, place, isCentre, lang, href }: DiscProps) {
  const said = inLang(graphWords, lang).node(one.name, formatNumber(one.degree, lang));
  const kind = isCentre ? 'p-node-centre' : one.asked ? 'p-node' : 'p-node-beside';
  return (
    <a href={href(`/acteurs/${one.slug}`)} aria-label={said}>
      <title>{said}</title>
      <circle class={kind} cx={place[0]} cy={place[1]} r={radiusOf(one)} />
    </a>
  );
}

function radiusOf({ degree }: GraphNode): number {
  return tenth(Math.min(26, 5 + 2.4 * Math.sqrt(degree)));
}

function edgeKey({ link }: GraphEdge): string {
  return `${link.from.slug} ${link.type} ${link.to.slug} ${link.fromDate}`;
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
  const { whole, shown } = view;
  const request = { ...asked, around: whole.centre?.slug ?? null };
  const lost = asked.around !== null && whole.centre === null ? [w.AROUND_UNKNOWN(asked.around)] : [];
  return {
    title: whole.centre === null ? lookingWords.graphTitle[lang] : w.around(whole.centre.name),
    lead: lookingWords.graphLead[lang],
    notices: [...asked.notices.map((one) => w[one.code](one.value)), ...lost],
    extra: graphExtra(request),
    controls: <GraphForm {...{ visit, filters, request, view, today }} />,
    sketch: graphSketch({ graph: shown, lang, href }),
    facts: factsOf(view, visit),
    legend: <PictureKey signs={signsOf(view, w)} />,
    table: <LinkTable visit={visit} edges={shown.edges} />,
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

function factsOf({ whole, shown, total, undated, asked }: GraphView, { lang }: Visit): string[] {
  const w = inLang(graphWords, lang);
  const number = (value: number) => formatNumber(value, lang);
  const beside = whole.nodes.length - asked;
  const facts = [
    whole.edges.length === 0
      ? w.none
      : `${w.count(whole.edges.length, number(whole.edges.length), number(whole.nodes.length))}.`,
  ];
  if (shown.nodes.length < whole.nodes.length)
    facts.push(w.cut(number(shown.nodes.length), number(whole.nodes.length)));
  if (undated > 0) facts.push(w.undated(undated, number(undated)));
  if (whole.hidden > 0) facts.push(w.hidden(whole.hidden, number(whole.hidden)));
  if (beside > 0) facts.push(w.beside(beside, number(beside)));
  if (whole.centre === null && total > asked) facts.push(w.alone(total - asked, number(total - asked)));
  return facts;
}

function signsOf({ whole, undated, asked }: GraphView, w: ReturnType<typeof inLang<typeof graphWords>>) {
  const disc = (kind: string) => <circle class={kind} cx="16" cy="10" r="8" />;
  const signs: Sign[] = [{ said: w.keyNode, sign: disc('p-node') }];
  if (whole.nodes.length > asked) signs.push({ said: w.keyBeside, sign: disc('p-node-beside') });
  if (whole.centre) signs.push({ said: w.keyCentre, sign: disc('p-node-centre') });
  if (undated > 0) signs.push({ said: w.keyUndated, sign: <path class="p-link-undated" d="M0 10H32" /> });
  return signs;
}
