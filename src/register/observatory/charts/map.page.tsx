import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { download } from '#kit/http/answers.ts';
import { openToAll } from '#kit/http/open-route.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { registerDate } from '#register/actors/core/last-change.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { type ActorFilters, everyActor } from '#register/actors/model/filters.rules.ts';
import { addressWith } from '#register/actors/model/pictures.rules.ts';
import { groundOf } from '#register/actors/places/borders.rules.ts';
import { gazetteerCredit } from '#register/actors/places/gazetteer.rules.ts';
import type { ContourSource } from '#register/actors/places/ground.queries.ts';
import { mainland, outlinesCredit } from '#register/actors/places/outlines.rules.ts';
import { readLooking } from '#register/actors/search/filters.queries.ts';
import { abroadSketch, countAbroad, isMostlyAbroad } from './abroad.component.tsx';
import { abroadWords } from './abroad.messages.ts';
import { type Drawing, type Href, PictureKey, type Sign, type Sketch } from './drawing.component.tsx';
import { LiveMap } from './live-map.component.tsx';
import { mapSketch, paint, shownViews } from './map.component.tsx';
import { type CommuneMap, communeMap } from './map.queries.ts';
import { layersOf } from './map-layers.rules.ts';
import { MapTables } from './map-tables.component.tsx';
import { foldedViews, viewPicture, viewsInOrder } from './map-views.component.tsx';
import { lookingWords, mapWords } from './messages.ts';
import { onlineBasemap } from './tile-policy.page.ts';

interface MapDrawing extends Drawing {
  /** What stands beside the list: the first view where some of the actors are. */
  readonly pane: Sketch | null;
  /** The other views, each folded under its name. */
  readonly others: readonly VNode[];
}

/** The actors asked for, on a map: drawing, live map, tables. */
export async function drawMap(visit: Visit, filters: ActorFilters, href: Href): Promise<MapDrawing> {
  const { lang } = visit;
  const w = inLang(mapWords, lang);
  const map = await communeMap(visit.ctx, filters);
  const props = { map, filters, lang, href };
  const world = abroadSketch(map, lang);
  const isWorldFirst = world !== null && isMostlyAbroad(map);
  const isDrawn = isWorldFirst || map.views.length > 0;
  const views = viewsInOrder(map, await communeMap(visit.ctx, everyActor));
  const basemap = visit.site.basemap ?? (await onlineBasemap(visit));
  const geojson = addressWith('/acteurs/carte.geojson', filters);
  return {
    title: lookingWords.mapTitle[lang],
    lead: lookingWords.mapLead[lang],
    notices: [],
    extra: [],
    controls: mayWithAny(visit.viewer, registerPermissions, 'register.configure', visit.ctx.territory?.id) &&
      map.communes.some((one) => one.shape === null) && (
        <p>
          <a href={visit.href('/territoire/carte')}>{w.improve}</a>
        </p>
      ),
    // A page reads some of these, and a file others.
    get sketch() {
      return isWorldFirst ? world : mapSketch(props);
    },
    get folded() {
      return isWorldFirst ? null : foldedViews(views, props);
    },
    get pane() {
      return isWorldFirst
        ? world
        : mapSketch({ ...props, map: { ...map, views: views.slice(0, 1) } }, 'pane');
    },
    get others() {
      return isWorldFirst ? [] : views.slice(1).map((view) => viewPicture(view, props, true));
    },
    get second() {
      const sketch = isWorldFirst ? map.total > map.unplaced && mapSketch(props) : world;
      return sketch ? { title: abroadWords[isWorldFirst ? 'inFrance' : 'abroad'][lang], sketch } : null;
    },
    facts: factsOf(map, lang),
    legend: isDrawn && !isWorldFirst && <PictureKey signs={signsOf(map, w)} />,
    table: <MapTables visit={visit} map={map} filters={filters} />,
    file: {
      columns: ['commune_code', 'commune', 'epci_code', 'epci', 'organisations'],
      rows: [
        ...map.communes.map((one) => [
          one.code,
          one.name,
          one.epci?.code ?? null,
          one.epci?.name ?? null,
          String(one.count),
        ]),
        [null, null, null, null, String(map.unplaced)],
      ],
    },
    credits: [
      ...map.sources.map((one) => w.contours(creditOf(one))),
      ...(isDrawn ? [w.gazetteer(gazetteerCredit, outlinesCredit)] : []),
      ...(map.actors.some((one) => one.geocoded) ? [w.geocoded] : []),
    ],
    live: isDrawn && !isWorldFirst && (
      <LiveMap visit={visit} filters={filters} views={views} basemap={basemap} />
    ),
    moreFiles: [{ path: geojson, label: lookingWords.geojson[lang] }],
  };
}

function factsOf(map: CommuneMap, lang: Lang): string[] {
  const w = inLang(mapWords, lang);
  const drawn = map.communes.filter((one) => one.centre !== null);
  const [placed, total] = [formatNumber(map.total - map.unplaced, lang), formatNumber(map.total, lang)];
  const abroad = countAbroad(map);
  const facts = [
    abroad > 0
      ? abroadWords.coverageWithAbroad[lang](placed, formatNumber(abroad, lang), total)
      : w.coverage(placed, total),
  ];
  const contours = drawn.filter((one) => one.shape !== null).length;
  const approximate = drawn.filter((one) => one.approximate && one.count > 0).length;
  if (drawn.length === 0 && abroad === 0) facts.push(w.noPlace);
  if (contours > 0) facts.push(`${w.ground(contours)}.`);
  if (approximate > 0) facts.push(w.approximateCount(approximate));
  if (map.actors.length > 0)
    facts.push(w.actorCount(map.actors.length, formatNumber(map.actors.length, lang)));
  return facts;
}

function signsOf(map: CommuneMap, w: ReturnType<typeof inLang<typeof mapWords>>): Sign[] {
  const symbol = {
    said: w.keySymbol,
    sign: (
      <>
        <circle class="p-symbol" cx="16" cy="10" r="9" />
        <text class="p-symbol-text" x="16" y="14">
          3
        </text>
      </>
    ),
  };
  const swatch = { x: 2, y: 2, width: 28, height: 16 };
  const contours = map.communes.some((one) => one.shape !== null);
  return [
    symbol,
    map.actors.length > 0 && { said: w.keyActor, sign: <circle class="p-ended" cx="16" cy="10" r="3" /> },
    map.views.some((view) => view.extent.length > 0) && {
      said: w.keyExtent,
      sign: <rect {...paint.extent} {...swatch} />,
    },
    contours && { said: w.keyHeld, sign: <rect {...paint.held} {...swatch} /> },
    contours && { said: w.keyLand, sign: <rect {...paint.commune} {...swatch} /> },
    contours && { said: w.keyBorder, sign: <path class="p-border" d="M2 10H30" /> },
    map.views.some((view) => view.area === mainland) && {
      said: w.keyDepartment,
      sign: <path {...paint.line} d="M2 10H30" />,
    },
  ].filter((sign) => sign !== false);
}

const layers = new WeakMap<CommuneMap, string>();

/** GET /acteurs/carte/couches: what the interactive map draws. */
export const showMapLayers: Screen = async (visit) => {
  const { request } = await readLooking(visit.ctx, visit.url.searchParams);
  const map = await communeMap(visit.ctx, request.filters);
  const counts = new Map(map.communes.map((one) => [one.code, one.count]));
  const drawn = layers.get(map) ?? JSON.stringify(layersOf(shownViews(map), counts, map.actors));
  layers.set(map, drawn);
  return new Response(drawn, { headers: { 'content-type': 'application/json; charset=utf-8' } });
};

/** A source of contours as it asks to be quoted. */
export function creditOf({ source, published, licence }: ContourSource): string {
  return [source, published, licence].filter((part) => part !== null).join(', ');
}

/** GET /acteurs/carte.geojson: the communes of the map with their contour and their number, as GeoJSON (RFC 7946). */
export const showMapGeojson: Screen = async (visit) => {
  const { request } = await readLooking(visit.ctx, visit.url.searchParams);
  const map = await communeMap(visit.ctx, request.filters);
  const features = map.communes.flatMap(({ code, name, epci, count, centre, shape, approximate }) => {
    if (centre === null) return [];
    const geometry = shape
      ? { type: 'MultiPolygon', coordinates: shape }
      : { type: 'Point', coordinates: centre };
    const properties = {
      what: 'commune',
      code,
      name,
      epci: epci?.code ?? null,
      epciName: epci?.name ?? null,
      count,
      ...(approximate && { approximate }),
    };
    return [{ type: 'Feature', properties: { ...properties, lon: centre[0], lat: centre[1] }, geometry }];
  });
  const collection = {
    type: 'FeatureCollection',
    licence: 'Licence Ouverte 2.0',
    date: (await registerDate(visit.ctx))?.toISOString().slice(0, 10) ?? null,
    total: map.total,
    unplaced: map.unplaced,
    attributions: [
      ...map.sources.map(creditOf),
      ...(map.communes.some((one) => one.centre && !one.imported) ? [gazetteerCredit] : []),
    ],
    features: [...features, ...bordersOf(map)],
  };
  const text = `${JSON.stringify(collection)}\n`;
  return openToAll(download(text, 'carte.geojson', 'application/geo+json; charset=utf-8'));
};

/** Where one EPCI ends, as one feature of lines; none while no contour is known. */
function bordersOf(map: CommuneMap) {
  const shapes = new Map(map.communes.flatMap((one) => (one.shape ? [[one.code, one.shape] as const] : [])));
  if (shapes.size === 0) return [];
  const groups = new Map(map.communes.map((one) => [one.code, one.epci?.code ?? null]));
  const { borders } = groundOf(shapes, (code) => groups.get(code) ?? null, 0);
  const geometry = { type: 'MultiLineString', coordinates: borders };
  return [{ type: 'Feature', properties: { what: 'epci_border' }, geometry }];
}
