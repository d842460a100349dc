import type {
  ExpressionSpecification,
  GeoJSONSource,
  LayerSpecification,
  Map as LiveMap,
  Marker,
  SourceSpecification,
  StyleSpecification,
} from 'maplibre-gl';
import type { Position } from '#register/actors/places/contours.rules.ts';
import { boundsOf } from '#register/actors/places/geometry.rules.ts';
import type { GroundFeature, MapLayers } from './map-layers.rules.ts';
import { nameOf, placeDiscs } from './map-marks.rules.ts';
import { type NamedMark, writeNames } from './map-names.island.ts';

/** The ground as the page names it (`kit/http/basemap.ts`). */
export interface Ground {
  readonly tiles: string;
  readonly kind: 'vector' | 'raster';
  readonly layers: readonly string[];
  readonly minZoom: number;
  readonly maxZoom: number;
}

type Ink = ReturnType<typeof colours>;

/** Water, greens, roads and railways, under the names that the usual schemas of street tiles give them. */
const drawn: readonly { layer: string; kind: 'water' | 'land' | 'road' }[] = [
  { layer: 'landuse', kind: 'land' },
  { layer: 'landcover', kind: 'land' },
  { layer: 'water', kind: 'water' },
  { layer: 'waterway', kind: 'water' },
  { layer: 'roads', kind: 'road' },
  { layer: 'transportation', kind: 'road' },
  { layer: 'transit', kind: 'road' },
];

/** The parts of a style that lay a ground under the map: quiet, without letters, so that the towns of the register are read. */
export function groundStyle(ground: Ground, ink: Ink): Pick<StyleSpecification, 'sources' | 'layers'> {
  const limits = {
    tiles: [new URL(ground.tiles, document.baseURI).href.replaceAll('%7B', '{').replaceAll('%7D', '}')],
    minzoom: ground.minZoom,
    maxzoom: ground.maxZoom,
  };
  const source: SourceSpecification =
    ground.kind === 'raster' ? { type: 'raster', tileSize: 256, ...limits } : { type: 'vector', ...limits };
  return {
    sources: { basemap: source },
    layers:
      ground.kind === 'raster'
        ? [{ id: 'basemap', type: 'raster', source: 'basemap', paint: { 'raster-opacity': 0.85 } }]
        : drawn.filter(({ layer }) => ground.layers.includes(layer)).flatMap((one) => layersOf(one, ink)),
  };
}

function layersOf({ layer, kind }: (typeof drawn)[number], ink: Ink): LayerSpecification[] {
  const from = { source: 'basemap', 'source-layer': layer } as const;
  if (kind === 'road')
    return [
      {
        id: `basemap-${layer}`,
        type: 'line',
        ...from,
        filter: ['==', ['geometry-type'], 'LineString'],
        paint: {
          'line-color': ink.line,
          'line-width': ['interpolate', ['linear'], ['zoom'], 8, 0.4, 14, 1.6],
        },
      },
    ];
  const colour = kind === 'water' ? ink.water : ink.abroad;
  return [
    {
      id: `basemap-${layer}`,
      type: 'fill',
      ...from,
      filter: ['==', ['geometry-type'], 'Polygon'],
      paint: { 'fill-color': colour },
    },
    ...(kind === 'water'
      ? [
          {
            id: `basemap-${layer}-line`,
            type: 'line' as const,
            ...from,
            filter: ['==', ['geometry-type'], 'LineString'] as ['==', ['geometry-type'], string],
            paint: { 'line-color': colour, 'line-width': 1 },
          },
        ]
      : []),
  ];
}

/** A sentence of the page with its numbers and names put in: « {name} : {count} ». */
export function markNames(sentence: string, values: Readonly<Record<string, unknown>>): string {
  return sentence.replace(/\{(\w+)\}/g, (_whole, key: string) => String(values[key] ?? ''));
}

type Library = typeof import('maplibre-gl');

interface Shown {
  readonly map: LiveMap;
  readonly library: Library;
  readonly box: HTMLElement;
  readonly data: MapLayers;
  readonly marks: Map<string, NamedMark & { readonly marker: Marker }>;
  discs?: { readonly zoom: number; readonly plans: readonly MarkPlan[] };
}

let shown: Shown | null = null;

/**
 * Puts a map that moves in the place of the drawn one, where a page has both. The library is fetched by that page alone, from this
 * program; only a base map may come from elsewhere. Where it cannot draw, the drawing stays.
 */
export function startLiveMap(): void {
  // A page reached through Turbo keeps the content security policy of the first one loaded, which may forbid the tiles' host.
  const allowed = tileHost();
  document.addEventListener('turbo:load', () => {
    if (tileHost() !== null && tileHost() !== allowed) location.reload();
    else void open();
  });
  // The page kept by the browser's history is the one without the map.
  document.addEventListener('turbo:before-cache', close);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () =>
    shown?.map.setStyle(styleOf(shown.box, shown.data)),
  );
}

/** The other site that this page's map takes its tiles from, if any. */
function tileHost(): string | null {
  const ground = groundOf(document.querySelector<HTMLElement>('[data-live-map]'));
  return ground && URL.canParse(ground.tiles) ? new URL(ground.tiles).host : null;
}

function groundOf(box: HTMLElement | null): Ground | null {
  return JSON.parse(box?.dataset['ground'] ?? 'null') as Ground | null;
}

function close(): void {
  if (shown === null) return;
  shown.map.remove();
  shown.box.hidden = true;
  drawingOf(shown.box)?.removeAttribute('hidden');
  shown = null;
}

async function open(): Promise<void> {
  const box = document.querySelector<HTMLElement>('[data-live-map]');
  if (box === null || !canDraw()) return;
  const { liveMap = '', script = '', worker = '', sheet = '' } = box.dataset;
  try {
    const [library, data] = await Promise.all([
      import(script) as Promise<Library>,
      fetch(liveMap).then((answer) => answer.json() as Promise<MapLayers>),
      addSheet(sheet),
    ]);
    if (!box.isConnected || shown !== null) return;
    library.setWorkerUrl(worker);
    draw(library, box, data);
  } catch {
    // The drawing and its table say the same.
  }
}

/** A library that cannot draw says so too late: asked before it is fetched. */
function canDraw(): boolean {
  return document.createElement('canvas').getContext('webgl2') !== null;
}

function addSheet(href: string): Promise<void> {
  if (document.querySelector(`link[href="${href}"]`)) return Promise.resolve();
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href });
  const loaded = new Promise<void>((resolve, reject) => {
    link.addEventListener('load', () => resolve());
    link.addEventListener('error', () => reject(new Error(href)));
  });
  document.head.append(link);
  return loaded;
}

function draw(library: Library, box: HTMLElement, data: MapLayers): void {
  const container = box.querySelector<HTMLElement>('.live-map');
  if (container === null) return;
  box.hidden = false;
  const { title = '', zoomIn = '', zoomOut = '', gesture = '', fingers = '' } = box.dataset;
  const map = new library.Map({
    container,
    style: styleOf(box, data),
    minZoom: 2,
    maxZoom: 17,
    touchPitch: false,
    attributionControl: false,
    dragRotate: false,
    pitchWithRotate: false,
    // The page scrolls under a finger or a wheel; the map takes two fingers, or the key that the browser names.
    cooperativeGestures: true,
    locale: {
      'Map.Title': title,
      'NavigationControl.ZoomIn': zoomIn,
      'NavigationControl.ZoomOut': zoomOut,
      'CooperativeGesturesHandler.WindowsHelpText': gesture.replace('{key}', 'Ctrl'),
      'CooperativeGesturesHandler.MacHelpText': gesture.replace('{key}', '⌘'),
      'CooperativeGesturesHandler.MobileHelpText': fingers,
    },
  });
  map.addControl(new library.NavigationControl({ showCompass: false }));
  map.addControl(new library.ScaleControl());
  map.touchZoomRotate.disableRotation();
  map.keyboard.disableRotation();
  shown = { map, library, box, data, marks: new Map() };
  map.on('moveend', refreshMarks);
  map.on('move', refreshNames);
  showView(0);
  for (const button of box.querySelectorAll<HTMLElement>('[data-view]'))
    button.onclick = () => showView(Number(button.dataset['view']));
  map.on('error', (event) => {
    const notice = box.querySelector<HTMLElement>('[data-tiles-failed]');
    if (notice?.textContent === '' && 'sourceId' in event && event.sourceId === 'basemap') {
      notice.textContent = notice.dataset['tilesFailed'] ?? '';
      refreshNames();
    }
    if (/WebGL/i.test(event.error.message)) close();
  });
  // Not on « idle », which waits for a slow base map.
  map.on('sourcedata', ({ sourceId, isSourceLoaded }) => {
    if (sourceId === 'ground' && isSourceLoaded) drawingOf(box)?.setAttribute('hidden', '');
  });
}

/** Frames the map on one of the page's views, and shows its locator. */
function showView(wanted: number): void {
  for (const [rank, locator] of [
    ...(shown?.box.querySelectorAll<HTMLElement>('.map-locator') ?? []),
  ].entries()) {
    locator.hidden = rank !== wanted;
    if (locator.hidden || shown === null) continue;
    const narrow = shown.box.clientWidth < 600;
    const padding = narrow ? { top: 24, right: 24, bottom: 76, left: 24 } : 40;
    shown.map.fitBounds(JSON.parse(locator.dataset['bounds'] ?? ''), { padding, animate: false });
  }
}

interface MarkPlan extends NamedMark {
  readonly key: string;
  make(): HTMLElement;
}

/** Plans the marks for the current zoom: one for each town, or for towns too near to be told apart. */
function planDiscs({ map, box, data }: Shown): MarkPlan[] {
  const held = new Map(data.held.map((one) => [one.code, one]));
  const counts = data.held.map(({ centre, ...town }) => ({ ...town, ...map.project([...centre]) }));
  const narrow = box.clientWidth < 600;
  return placeDiscs(counts, narrow ? { growth: 8, shift: 8 } : { growth: 16, shift: 15 }).map((disc) => {
    const { codes, name, count, x, y, radius } = disc;
    const centres = codes.flatMap((code) => held.get(code) ?? []).map((one) => one.centre);
    const make = (): HTMLElement => {
      const element = codes.length > 1 ? groupMark(centres, box) : townMark(codes[0] ?? '', box);
      const sentence = box.dataset[codes.length > 1 ? 'cluster' : 'mark'] ?? '';
      element.dataset['towns'] = codes.join(' ');
      element.style.setProperty('--mark-size', `${2 * radius + 1}px`);
      return marked(element, count, markNames(sentence, { name, count, towns: codes.length }));
    };
    const centre = map.unproject([x, y]).toArray();
    return { key: `${codes[0]} ${map.getZoom()}`, name: nameOf(disc).text, count, radius, centre, make };
  });
}

/** Adds the marks that came into sight and removes those that left it. The others stay, and keep the focus. */
function refreshMarks(): void {
  if (shown === null) return;
  const { map, library, marks } = shown;
  if (shown.discs?.zoom !== map.getZoom()) shown.discs = { zoom: map.getZoom(), plans: planDiscs(shown) };
  const bounds = map.getBounds();
  const discs = shown.discs.plans.filter(({ centre }) => bounds.contains([...centre]));
  const wanted = new Map([...discs, ...planActors(shown, discs)].map((plan) => [plan.key, plan]));
  for (const [key, { marker }] of marks) {
    if (wanted.has(key)) continue;
    if (marker.getElement() === document.activeElement) map.getCanvas().focus({ preventScroll: true });
    marker.remove();
    marks.delete(key);
  }
  for (const [key, plan] of wanted) {
    if (marks.has(key)) continue;
    const marker = new library.Marker({ element: plan.make() }).setLngLat([...plan.centre]).addTo(map);
    marks.set(key, { ...plan, marker });
  }
  refreshNames();
}

function refreshNames(): void {
  if (shown === null) return;
  const { map, marks, box, data } = shown;
  // A raster base map names its own towns.
  const named = groundOf(box)?.kind === 'raster' && !box.querySelector('[data-tiles-failed]')?.textContent;
  writeNames(map, [...marks.values()], named ? [] : data.towns);
}

const actorZoom = 12;
const actorMarksMax = 80;

/** From close by, an actor's own point becomes a named link. One that another would hide stays a dot. */
function planActors({ map, box, data }: Shown, discs: readonly MarkPlan[]): MarkPlan[] {
  if (map.getZoom() < actorZoom) return [];
  const bounds = map.getBounds();
  const taken = discs.map(({ centre, radius }) => ({ at: map.project([...centre]), radius }));
  const plans: MarkPlan[] = [];
  for (const actor of data.actors) {
    if (plans.length === actorMarksMax) break;
    if (!bounds.contains([...actor.centre])) continue;
    const at = map.project([...actor.centre]);
    if (taken.some((other) => other.at.dist(at) < other.radius + 13)) continue;
    taken.push({ at, radius: 12 });
    plans.push({
      ...actor,
      key: `actor ${actor.slug}`,
      count: 0,
      radius: 8,
      make: () => actorMark(actor, box),
    });
  }
  return plans;
}

function actorMark({ slug, name }: MapLayers['actors'][number], box: HTMLElement): HTMLElement {
  const link = Object.assign(document.createElement('a'), { className: 'map-actor', title: name });
  link.href = `${box.dataset['profiles']}/${slug}`;
  link.setAttribute('aria-label', name);
  return link;
}

function townMark(code: string, box: HTMLElement): HTMLElement {
  const list = new URL(box.dataset['list'] ?? '/', document.baseURI);
  list.searchParams.append('commune', code);
  return Object.assign(document.createElement('a'), { href: list.href });
}

function groupMark(centres: readonly Position[], box: HTMLElement): HTMLElement {
  const button = Object.assign(document.createElement('button'), { type: 'button' });
  button.dataset['kind'] = 'cluster';
  button.addEventListener('click', () => {
    if (shown === null) return;
    const animate = !matchMedia('(prefers-reduced-motion: reduce)').matches;
    const maxZoom = shown.map.getZoom() + 2;
    shown.map.fitBounds([...boundsOf(centres)], { padding: box.clientWidth / 8, maxZoom, animate });
  });
  return button;
}

function marked(element: HTMLElement, count: number, said: string): HTMLElement {
  element.className = 'map-mark';
  element.textContent = String(count);
  element.setAttribute('aria-label', said);
  element.title = said;
  return element;
}

function drawingOf(box: HTMLElement): Element | null {
  return box.parentElement?.querySelector('[data-drawing]') ?? null;
}

function colours(): Record<
  'land' | 'abroad' | 'extent' | 'held' | 'line' | 'border' | 'water' | 'actor',
  string
> {
  const style = getComputedStyle(document.documentElement);
  const of = (name: string) => style.getPropertyValue(name).trim();
  return {
    land: of('--map-land'),
    abroad: of('--map-abroad'),
    extent: of('--map-extent'),
    held: of('--map-held'),
    line: of('--map-line'),
    water: of('--map-sea'),
    border: of('--line-strong'),
    actor: of('--signal'),
  };
}

/** From the bottom: sea and land, the base map if any, the territory, the actors. The land shows where tiles do not come. */
function styleOf(box: HTMLElement, data: MapLayers): StyleSpecification {
  const ink = colours();
  const ground = groundOf(box);
  const laid = ground ? groundStyle(ground, ink) : { sources: {}, layers: [] };
  type What = GroundFeature['properties']['what'];
  const of = (what: What, type: string) => ({
    id: `${what}-${type}`,
    source: 'ground',
    filter: ['==', ['get', 'what'], what] as ['==', ['get', string], string],
  });
  const fill = (what: What, colour: string, opacity = 1): LayerSpecification => ({
    ...of(what, 'fill'),
    type: 'fill',
    paint: { 'fill-color': colour, 'fill-opacity': opacity },
  });
  const line = (what: What, colour: string, width: number | ExpressionSpecification): LayerSpecification => ({
    ...of(what, 'line'),
    type: 'line',
    layout: { 'line-join': 'round' },
    paint: { 'line-color': colour, 'line-width': width },
  });
  const opacity = ground ? 0.35 : 1;
  return {
    version: 8,
    sources: {
      ...laid.sources,
      ground: { type: 'geojson', data: data.ground as unknown as Parameters<GeoJSONSource['setData']>[0] },
      actors: {
        type: 'geojson',
        data: { type: 'MultiPoint', coordinates: data.actors.map(({ centre }) => [...centre]) },
      },
    },
    layers: [
      { id: 'sea', type: 'background', paint: { 'background-color': ink.water } },
      ...[fill('abroad', ink.abroad), fill('seam', ink.abroad), line('seam', ink.abroad, seamWidth)],
      ...[fill('land', ink.land), fill('extent', ink.extent), line('land', ink.line, 1)],
      ...laid.layers,
      ...[fill('commune', ink.extent, opacity), fill('held', ink.held, opacity)],
      ...[line('commune', ink.line, 0.6), line('held', ink.line, 0.6), line('border', ink.border, 1.8)],
      {
        id: 'actors',
        type: 'circle',
        source: 'actors',
        paint: { 'circle-radius': 3, 'circle-color': ink.actor },
      },
    ],
  };
}

/** About five kilometres at any zoom: the neighbours' outline does not meet that of the departments exactly. */
const seamWidth: ExpressionSpecification = ['interpolate', ['exponential', 2], ['zoom'], 2, 0.36, 12, 370];
