import type { Sketch } from './drawing.component.tsx';
import { paint } from './map.component.tsx';
import { type WorldPlace, worldLayout } from './world-layout.rules.ts';

const widths = { wide: 960, narrow: 288 } as const;

/** Places outside France, as one image: a table or a list must say the same. Null without a place. */
export function worldSketch(places: readonly WorldPlace[], label: string): Sketch | null {
  if (places.length === 0) return null;
  return { ...sketchIn('wide', places, label), narrow: sketchIn('narrow', places, label).node };
}

function sketchIn(format: keyof typeof widths, places: readonly WorldPlace[], label: string): Sketch {
  const { width, height, land, discs, names } = worldLayout(places, widths[format]);
  const node = (
    <svg class="picture" data-map={format} role="img" aria-label={label} viewBox={`0 0 ${width} ${height}`}>
      <svg aria-hidden="true" width={width} height={height}>
        <rect {...paint.sea} width={width} height={height} />
        <path {...paint.land} stroke-width="0.5" d={land} />
      </svg>
      {names.map(({ leader }) => leader && <path key={leader} class="p-link" d={leader} />)}
      {discs.map(({ codes, count, x, y, radius }) => (
        <g key={codes[0]}>
          <circle class="p-symbol" cx={x} cy={y} r={radius} />
          <text class="p-symbol-text" x={x} y={y + 4}>
            {count}
          </text>
        </g>
      ))}
      {names.map(({ text, x, y, anchor }) => (
        <text key={`${x} ${y}`} class="p-halo" data-name x={x} y={y} text-anchor={anchor} font-weight="600">
          {text}
        </text>
      ))}
    </svg>
  );
  return { width, height, node };
}
