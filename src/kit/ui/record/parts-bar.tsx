import type { ComponentChildren, VNode } from 'preact';
import { partWidths } from './part-widths.ts';

/** From the most settled to the least, then what is left; the accent; and the senses of a vote. */
export type PartTone = 'dark' | 'medium' | 'light' | 'rest' | 'signal' | 'for' | 'against' | 'abstention';

export interface Part {
  readonly label: string;
  /** Leave out a part that is not known. */
  readonly value: number;
  /** The value as it is read. */
  readonly text: string;
  readonly tone: PartTone;
  readonly href?: string | undefined;
}

interface PartsProps {
  readonly parts: readonly Part[];
  readonly size?: 'large';
}

/** The parts of a whole as one bar, with their figures in text under it. */
export function PartsBar({ parts, size }: PartsProps): VNode {
  return (
    <div class="parts" data-size={size}>
      <Bar parts={parts} />
      <ul class="parts-key">
        {parts.map(({ label, text, tone, href }) => (
          <li key={label} data-tone={tone}>
            {href ? <a href={href}>{label}</a> : label} <b>{text}</b>
          </li>
        ))}
      </ul>
    </div>
  );
}

interface ProgressProps {
  readonly done: number;
  readonly total: number;
  /** Says the two numbers, or their ratio. */
  readonly text: ComponentChildren;
}

/** How much of a total is reached, on one line. Beyond the total, the bar is full. */
export function ProgressBar({ done, total, text }: ProgressProps): VNode {
  const parts = [
    { value: done, tone: 'dark' },
    { value: total - done, tone: 'rest' },
  ] as const;
  return (
    <div class="parts" data-kind="progress">
      <Bar parts={parts} /> <span>{text}</span>
    </div>
  );
}

/** The bar alone, in a table's row that has its figures. */
export function RowBar({ parts }: { readonly parts: readonly Pick<Part, 'value' | 'tone'>[] }): VNode {
  return (
    <div class="parts" data-kind="progress">
      <Bar parts={parts} />
    </div>
  );
}

function Bar({ parts }: { readonly parts: readonly Pick<Part, 'value' | 'tone'>[] }): VNode {
  const places = partWidths(parts.map(({ value }) => value));
  return (
    <svg class="parts-bar" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
      {places.map(
        ({ x, width }, rank) =>
          width > 0 && <rect key={rank} data-tone={parts[rank]?.tone} x={x} width={width} height={1} />,
      )}
    </svg>
  );
}
