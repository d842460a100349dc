// An organisation in a drawing: its logo or its initial, and its name as a link.
import type { ComponentChildren, VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { monogramOf } from '#register/actors/logos/rules.ts';
import type { Href } from '../drawing.component.tsx';
import { fittedName } from '../placement.rules.ts';
import type { Rectangle } from './landscape-layout.rules.ts';

/** What a drawing of organisations is made for. */
export interface Canvas {
  readonly lang: Lang;
  readonly width: number;
  /** Fewer names are written to stay within it. */
  readonly heightMax: number;
  /** Null for a picture without links. */
  readonly href: Href | null;
  /** The addresses of images, by slug. */
  readonly logos: ReadonlyMap<string, string>;
}

export const canvasSizes = {
  wide: { width: 1240, heightMax: 1500 },
  narrow: { width: 320, heightMax: 3600 },
  print: { width: 1240, heightMax: 1560 },
  document: { width: 860, heightMax: 1050 },
} as const;
export type CanvasSize = keyof typeof canvasSizes;

const tones = ['#2f6db5', '#0e7a74', '#a23468', '#7b3fa0', '#3a7d3a', '#8a6a12'];

interface IconProps {
  readonly of: { readonly slug: string; readonly name: string };
  readonly canvas: Canvas;
  readonly x: number;
  readonly y: number;
  readonly side: number;
}

export function Icon({ of: { slug, name }, canvas, x, y, side }: IconProps): VNode {
  const logo = canvas.logos.get(slug);
  const { letters, tone } = monogramOf(name);
  return (
    <svg aria-hidden="true" x={x} y={y} width={side} height={side}>
      <rect width={side} height={side} rx={side / 4} fill={logo ? '#fff' : tones[tone]} />
      {logo ? (
        <image x={1} y={1} width={side - 2} height={side - 2} href={logo} />
      ) : (
        <text
          class="p-on-colour"
          x={side / 2}
          y={side * 0.69}
          text-anchor="middle"
          style={`font-size:${side * 0.55}px`}
        >
          {[...letters][0]}
        </text>
      )}
    </svg>
  );
}

interface AreaProps {
  readonly canvas: Canvas;
  readonly path: string;
  readonly area: Rectangle;
  /** Its name, where its text says less. */
  readonly title?: string | false;
  readonly children: ComponentChildren;
}

/** A link that can be pressed anywhere in its area. In a document it is a group. */
export function AreaLink({ canvas: { href }, path, area, title, children }: AreaProps): VNode {
  if (!href) return <g data-path={path}>{children}</g>;
  return (
    <a href={href(path)}>
      {title && <title>{title}</title>}
      <rect x={area.x} y={area.y} width={area.width} height={area.height} fill="#fff" fill-opacity="0" />
      {children}
    </a>
  );
}

type NameProps = Pick<IconProps, 'of' | 'canvas'> & {
  readonly area: Rectangle;
  readonly isMirrored?: boolean;
};

/** A name that is too long is written smaller, then cut. */
export function NameLink({ of, canvas, area, isMirrored }: NameProps): VNode {
  const { x, y, width, height } = area;
  const size = fittedName(of.name, 13, width - 27) === of.name ? 13 : 11.5;
  const text = fittedName(of.name, size, width - 27);
  return (
    <AreaLink canvas={canvas} path={`/acteurs/${of.slug}`} area={area} title={text !== of.name && of.name}>
      <Icon of={of} canvas={canvas} x={isMirrored ? x + width - 19 : x} y={y + (height - 19) / 2} side={19} />
      <text
        x={isMirrored ? x + width - 24 : x + 24}
        y={y + height / 2 + 4.5}
        text-anchor={isMirrored ? 'end' : undefined}
        style={`font-size:${size}px`}
      >
        {text}
      </text>
    </AreaLink>
  );
}
