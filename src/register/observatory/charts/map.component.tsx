import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { type ActorFilters, addressOf } from '#register/actors/model/filters.rules.ts';
import { isWithin, padded } from '#register/actors/places/geometry.rules.ts';
import type { MapView } from '#register/actors/places/views.rules.ts';
import type { Href, Sketch } from './drawing.component.tsx';
import type { CommuneMap } from './map.queries.ts';
import { type Locator, layoutOf, type MapFormat, type MapLayout, pointsOn } from './map-layout.rules.ts';
import { type Disc, nameSizes } from './map-marks.rules.ts';
import { mapWords } from './messages.ts';
import { tenth } from './placement.rules.ts';

/** A page takes its colours from `looking.css`. The attributes are for the downloaded file, which has no such sheet. */
export const paint = {
  sea: { class: 'm-sea', fill: '#c9e2f0' },
  abroad: { class: 'm-abroad', fill: '#e9e8e3', stroke: '#e9e8e3', 'stroke-linejoin': 'round' },
  land: { class: 'm-land', fill: '#f8f6ef', stroke: '#a3a79f', 'stroke-linejoin': 'round' },
  line: { class: 'm-line', fill: 'none', stroke: '#a3a79f', 'stroke-linejoin': 'round' },
  extent: { class: 'm-extent', fill: '#b5d1a6', 'fill-opacity': 0.42 },
  commune: { class: 'm-commune', fill: '#dde9d3', stroke: '#a3a79f', 'stroke-width': 0.6 },
  held: { class: 'm-held', fill: '#b5d1a6', stroke: '#a3a79f', 'stroke-width': 0.6 },
  town: { class: 'm-town', fill: '#41545d' },
  here: { class: 'm-here', fill: '#e5532a', 'fill-opacity': 0.35, stroke: '#e5532a', 'stroke-width': 1.5 },
} as const;

export interface SketchProps {
  readonly map: CommuneMap;
  readonly filters: ActorFilters;
  readonly lang: Lang;
  readonly href: Href;
}

const between = 12;
/** A disc of more communes than this leads to the table: their list would make too long an address. */
const linkedCommunesMax = 30;

/** The first view, and the others where some of the actors asked for are. */
export function shownViews(map: CommuneMap): MapView[] {
  const held = new Set(map.communes.filter((one) => one.count > 0).map((one) => one.code));
  const [first] = map.views;
  const beyond = map.actors.filter(({ centre }) => first && !isWithin(centre, padded(first.bounds, 5)));
  return map.views.filter(
    (view) =>
      view === first ||
      view.communes.some(({ code }) => held.has(code)) ||
      beyond.some(({ centre }) => isWithin(centre, padded(view.bounds, 5))),
  );
}

export function viewTitle({ name }: MapView, lang: Lang): string {
  return name ?? mapWords.mainland[lang];
}

/** The map as a drawing, once for a desk and once for a phone. */
export function mapSketch(props: SketchProps, format: MapFormat = 'wide'): Sketch | null {
  if (props.map.views.length === 0) return null;
  return { ...sketchIn(format, props), narrow: sketchIn('narrow', props).node };
}

function sketchIn(format: MapFormat, props: SketchProps): Sketch {
  const { map, lang } = props;
  const views = shownViews(map);
  const counts = new Map(map.communes.map((one) => [one.code, one.count]));
  // The French titles are the longer ones.
  const laidOut = views.map((view) => layoutOf(view, counts, format, viewTitle(view, 'fr')));
  const topOf = (rank: number): number =>
    laidOut.slice(0, rank).reduce((sum, one) => sum + one.height + between, 0);
  const [width, height] = [laidOut[0]?.width ?? 0, topOf(laidOut.length) - between];
  const node = (
    <svg
      class="picture"
      data-map={format}
      viewBox={`0 0 ${width} ${height}`}
      aria-label={mapWords.caption[lang]}
    >
      {views.map((view, rank) => {
        const layout = laidOut[rank];
        return (
          layout && (
            <g key={topOf(rank)} transform={`translate(0 ${topOf(rank)})`}>
              <svg aria-hidden="true" width={width} height={layout.height}>
                <Ground layout={layout} counts={counts} />
                {pointsOn(layout, map.actors).map(({ slug, at: [x, y] }) => (
                  <circle key={slug} class="p-ended" cx={tenth(x)} cy={tenth(y)} r="3" />
                ))}
                <Names layout={layout} />
                <Scale layout={layout} lang={lang} />
                {view.name !== null && (
                  <LocatorMap locator={layout.locator} x={layout.locator.x} y={layout.locator.y} />
                )}
              </svg>
              {format !== 'pane' && (
                <text class="p-head p-halo" x="10" y="21">
                  {viewTitle(view, lang)}
                </text>
              )}
              {layout.discs.map((disc) => (
                <DiscLink key={disc.codes[0]} disc={disc} {...props} />
              ))}
            </g>
          )
        );
      })}
    </svg>
  );
  return { width, height, node };
}

function Ground({ layout, counts }: { layout: MapLayout; counts: ReadonlyMap<string, number> }): VNode {
  const { width, height, abroad, seam, land, extent, contours, borders } = layout;
  return (
    <>
      <rect {...paint.sea} width={width} height={height} />
      {abroad && <path {...paint.abroad} stroke-width={seam} d={abroad} />}
      <path {...paint.land} d={land} />
      {extent && <path {...paint.extent} d={extent} />}
      {[...contours].map(([code, d]) => (
        <path
          key={code}
          {...((counts.get(code) ?? 0) > 0 ? paint.held : paint.commune)}
          fill-rule="evenodd"
          d={d}
        />
      ))}
      {borders && <path class="p-border" d={borders} />}
    </>
  );
}

function Names({ layout }: { layout: MapLayout }): VNode {
  return (
    <>
      {layout.names.map(({ wish, text, x, y, anchor, leader }) => (
        <g key={`${x} ${y}`}>
          {wish.kind === 'town' && <circle {...paint.town} cx={wish.x} cy={wish.y} r="2" />}
          {leader && <path class="p-link" d={leader} />}
          <text
            class={wish.kind === 'held' ? 'p-halo' : 'p-note p-halo'}
            data-name={wish.kind}
            x={x}
            y={y}
            text-anchor={anchor}
            font-weight={wish.kind === 'held' ? 600 : undefined}
            letter-spacing={wish.kind === 'region' ? 2 : undefined}
            style={`font-size:${nameSizes[wish.kind]}px`}
          >
            {text}
          </text>
        </g>
      ))}
    </>
  );
}

function Scale({ layout: { scale, height }, lang }: { layout: MapLayout; lang: Lang }): VNode {
  return (
    <>
      <path class="p-border" d={`M12 ${height - 17}v5h${scale.length}v-5`} />
      <text class="p-halo" data-scale x="12" y={height - 22}>
        {formatNumber(scale.kilometres, lang)} km
      </text>
    </>
  );
}

export function LocatorMap({ locator, x, y }: { locator: Locator; x?: number; y?: number }): VNode {
  const { width, height, land, window } = locator;
  return (
    <svg
      class="picture"
      data-locator
      x={x}
      y={y}
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      aria-hidden="true"
    >
      <rect class="p-cell" x="0.5" y="0.5" width={width - 1} height={height - 1} rx="3" />
      <path class="m-locator" fill="#a9c4ca" stroke="#a9c4ca" d={land} />
      <rect
        {...paint.here}
        x={tenth(window.left)}
        y={tenth(window.top)}
        width={tenth(window.right - window.left)}
        height={tenth(window.bottom - window.top)}
      />
    </svg>
  );
}

function DiscLink({ disc, filters, lang, href }: SketchProps & { disc: Disc }): VNode {
  const { codes, name, x, y, radius } = disc;
  const w = inLang(mapWords, lang);
  const number = formatNumber(disc.count, lang);
  const said = codes.length > 1 ? w.group(name, codes.length - 1, number) : w.mark(name, number);
  const address =
    codes.length > linkedCommunesMax
      ? `${href(addressOf('/acteurs/carte', { filters }))}#communes`
      : href(addressOf('/acteurs', { filters: { ...filters, commune: codes } }));
  return (
    <a href={address} data-towns={codes.join(' ')}>
      <title>{said}</title>
      <circle class="p-symbol" cx={x} cy={y} r={radius} />
      <text class="p-symbol-text" x={x} y={tenth(y + 4.5)}>
        {number}
      </text>
    </a>
  );
}
