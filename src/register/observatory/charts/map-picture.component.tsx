// The map as a picture that stands alone, in a document's colours. It is the same in both languages.
import type { VNode } from 'preact';
import { mix } from '#kit/base/colour.ts';
import { renderSvg } from '#kit/http/svg-file.tsx';
import type { DocumentColours } from '#kit/pdf/document-colours.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { everyActor } from '#register/actors/model/filters.rules.ts';
import { gazetteerCredit } from '#register/actors/places/gazetteer.rules.ts';
import { boundsOf, cornersOf } from '#register/actors/places/geometry.rules.ts';
import { perimeterOf } from '#register/actors/places/in-perimeter.rules.ts';
import { outlinesCredit } from '#register/actors/places/outlines.rules.ts';
import { type MapView, viewsOf } from '#register/actors/places/views.rules.ts';
import { communeMap, type MapCommune } from './map.queries.ts';
import { layoutOf, type MapLayout } from './map-layout.rules.ts';
import { nameSizes } from './map-marks.rules.ts';
import { mainView } from './map-overview.component.tsx';
import { tenth } from './placement.rules.ts';

export interface MapPicture {
  readonly svg: string;
  readonly credit: string;
  /** How many of those counted are in the picture. */
  readonly shown: number;
  /** The towns that have any, largest first. */
  readonly towns: readonly { readonly name: string; readonly count: number }[];
}

const colour = { ink: '#12232b', soft: '#41545d', line: '#b9c2c4', land: '#f4f4f1', sea: '#cfe3f0' } as const;

/** `counts` is by commune. Null when none of them can be placed. */
export async function mapPicture(
  ctx: Reader,
  counts: ReadonlyMap<string, number>,
  colours: DocumentColours,
  frame: 'surroundings' | 'perimeter' = 'surroundings',
): Promise<MapPicture | null> {
  if (counts.size === 0) return null;
  const whole = await communeMap(ctx, everyActor);
  const communes = whole.communes.map((one) => ({ ...one, count: counts.get(one.code) ?? 0 }));
  const total = communes.reduce((sum, one) => sum + one.count, 0);
  const [main] = mainView({ ...whole, communes, total, unplaced: 0 });
  const own = ctx.places && perimeterOf(ctx.places).communes;
  const inside =
    main?.communes.filter((one) => frame === 'perimeter' && (own?.has(one.code) ?? one.inPerimeter)) ?? [];
  const [view = main] = viewsOf(inside.map((one) => ({ ...one, listed: counts.get(one.code) ?? 0 })));
  const layout = view && layoutOf(withNeighbours(view, communes), counts, 'print', '');
  if (!layout || layout.discs.length === 0) return null;
  return {
    svg: renderSvg(<Picture layout={layout} colours={colours} />),
    credit: [...whole.sources.map((one) => one.source), gazetteerCredit, outlinesCredit].join(', '),
    shown: layout.discs.reduce((sum, one) => sum + one.count, 0),
    towns: communes
      .filter((one) => one.count > 0)
      .sort((a, b) => b.count - a.count)
      .map(({ name, count }) => ({ name, count })),
  };
}

/** The view, with the counted communes that are not its own but fall within the picture or just outside it. */
function withNeighbours(view: MapView, communes: readonly MapCommune[]): MapView {
  const { frame, width, height } = layoutOf(view, new Map(), 'print', '');
  const reach = 80;
  const own = new Set(view.communes.map((one) => one.code));
  const neighbours = communes.flatMap(({ centre, ...commune }) => {
    if (commune.count === 0 || centre === null || own.has(commune.code)) return [];
    const [x, y] = frame.at(centre);
    const isNear = Math.min(x, y, width - x, height - y) >= -reach;
    return isNear ? [{ ...commune, centre, shape: null, inPerimeter: false }] : [];
  });
  const bounds = boundsOf([...cornersOf(view.bounds), ...neighbours.map((one) => one.centre)]);
  return { ...view, bounds, communes: [...view.communes, ...neighbours] };
}

interface Props {
  readonly layout: MapLayout;
  readonly colours: DocumentColours;
}

function Ground({ layout, colours }: Props): VNode {
  const { width, height, abroad, seam, land, extent, contours, locator } = layout;
  const territory = mix(colours.bar, '#ffffff', 0.8);
  const { left, top, right, bottom } = locator.window;
  return (
    <g stroke-linejoin="round">
      <rect width={width} height={height} fill={colour.sea} />
      {abroad && <path d={abroad} fill="#e9e8e3" stroke="#e9e8e3" stroke-width={seam} />}
      <path d={land} fill={colour.land} stroke={colour.line} />
      {extent && <path d={extent} fill={territory} fill-opacity="0.4" />}
      {contours.size > 0 && <path d={[...contours.values()].join('')} fill={territory} stroke="#ffffff" />}
      <g transform={`translate(${locator.x} ${locator.y})`}>
        <rect width={locator.width} height={locator.height} rx="4" fill="#ffffff" />
        <path d={locator.land} fill={colour.line} stroke={colour.line} />
        <rect
          x={tenth(left)}
          y={tenth(top)}
          width={tenth(right - left)}
          height={tenth(bottom - top)}
          fill="none"
          stroke={colours.deep}
          stroke-width="2"
        />
      </g>
    </g>
  );
}

function Picture({ layout, colours }: Props): VNode {
  const { width, height, names, discs, scale } = layout;
  return (
    // biome-ignore lint/a11y/noSvgWithoutTitle: the page or the document that shows it gives its description
    <svg
      xmlns="http://www.w3.org/2000/svg"
      viewBox={`0 0 ${width} ${height}`}
      width={width}
      height={height}
      font-family="'Source Sans 3', Arial, sans-serif"
    >
      <Ground layout={layout} colours={colours} />
      {names.map(({ wish, text, x, y, anchor, leader }) => (
        <g key={`${x} ${y}`} fill={wish.kind === 'held' ? colour.ink : colour.soft}>
          {wish.kind === 'town' && <circle cx={wish.x} cy={wish.y} r="2" />}
          {leader && <path d={leader} stroke={colour.soft} />}
          <text
            x={x}
            y={y}
            text-anchor={anchor}
            font-size={nameSizes[wish.kind] + (wish.kind === 'held' ? 1 : 0)}
            font-weight={wish.kind === 'held' ? 600 : undefined}
            letter-spacing={wish.kind === 'region' ? 2 : undefined}
          >
            {text}
          </text>
        </g>
      ))}
      {discs.map(({ codes, count, x, y, radius }) => (
        <g key={codes[0]}>
          <circle cx={x} cy={y} r={radius} fill={colours.deep} stroke="#ffffff" />
          <text x={x} y={tenth(y + 4.5)} text-anchor="middle" font-size="14" font-weight="700" fill="#ffffff">
            {count}
          </text>
        </g>
      ))}
      <path d={`M12 ${height - 17}v5h${scale.length}v-5`} fill="none" stroke={colour.soft} />
      <text x="12" y={height - 22} font-size="12" fill={colour.soft}>
        {scale.kilometres < 1 ? `${Math.round(scale.kilometres * 1000)} m` : `${scale.kilometres} km`}
      </text>
    </svg>
  );
}
