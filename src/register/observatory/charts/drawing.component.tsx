import type { ComponentChildren, VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import type { Block } from '#kit/blocks/block.ts';
import { blockGrid } from '#kit/blocks/grid.ts';
import { shapesMarkup } from '#kit/blocks/svg.ts';
import type { Extra } from '#register/actors/model/pictures.rules.ts';

/** A drawing made on the server: an svg element of this size. */
export interface Sketch {
  readonly width: number;
  readonly height: number;
  readonly node: VNode;
  /** The same drawn for a phone, where the page shows it instead. */
  readonly narrow?: VNode;
}

/** Blocks as one picture, for a file. */
export function blocksSketch(
  blocks: readonly Block[],
  label: string,
  lang: Lang,
  { width, perRow }: { readonly width: number; readonly perRow: number },
): Sketch {
  const { height, shapes } = blockGrid(blocks, width, perRow, { lang, size: 12 });
  const node = <svg aria-label={label} dangerouslySetInnerHTML={{ __html: shapesMarkup(shapes) }} />;
  return { width, height: Math.ceil(height), node };
}

/** A way of looking at some actors, whole: its page, its file and its frame are made of the same things. */
export interface Drawing {
  readonly title: string;
  /** Of its SVG file, without the extension, where it is not the page's. */
  readonly fileName?: string;
  readonly lead: string;
  /** What in the address was not understood, said. */
  readonly notices: readonly string[];
  /** What only this picture asks, to be kept in its addresses. */
  readonly extra: Extra;
  /** A form that changes the drawing, shown under it. */
  readonly controls: ComponentChildren;
  /** Buttons and short notes beside the title. */
  readonly tools?: ComponentChildren;
  /** Pages show it above the drawing. */
  readonly answer?: ComponentChildren;
  /** Pages and frames show it in place of the sketch, its legend and its facts. */
  readonly body?: VNode;
  /** How many actors it draws, where it narrows the filters further; absent, it draws all those of the filters. */
  readonly said?: string;
  /** Null when there is nothing to draw; `facts` then say why. */
  readonly sketch: Sketch | null;
  /** The sketch and its facts for a file, where they are not the page's. */
  readonly print?: () => Promise<{ readonly sketch: Sketch; readonly facts: readonly string[] }>;
  /** What pages show in place of a sketch that is too tall, or that is only for a file. */
  readonly folded?: readonly VNode[] | null;
  /** A second drawing, which pages show below the first. */
  readonly second?: { readonly title: string; readonly sketch: Sketch } | null;
  /** What must be known to read it: coverage, what is left out. */
  readonly facts: readonly string[];
  readonly legend: ComponentChildren;
  readonly table: ComponentChildren;
  readonly file: {
    readonly columns: readonly string[];
    readonly rows: Iterable<readonly (string | null)[]>;
  };
  /** Who must be quoted besides the register's own sources. */
  readonly credits: readonly string[];
  /** What scripts put in the place of the drawing. */
  readonly live: ComponentChildren;
  readonly moreFiles: readonly { readonly path: string; readonly label: string }[];
}

/** How a drawing writes the addresses of its links: in a page, or from a file that is somewhere else. */
export type Href = (path: string) => string;

export interface Sign {
  readonly sign: VNode;
  readonly said: string;
}

/** What the signs of a drawing mean: each drawn as it is there, then said. */
export function PictureKey({ signs }: { signs: readonly Sign[] }) {
  return (
    <ul class="picture-key">
      {signs.map(({ sign, said }) => (
        <li key={said}>
          <svg class="picture" viewBox="0 0 32 20" aria-hidden="true">
            {sign}
          </svg>
          {said}
        </li>
      ))}
    </ul>
  );
}
