import type { ComponentChildren, VNode } from 'preact';

export interface RowFigure {
  readonly label: string;
  /** Pass `Unknown` for what is not known, never zero. */
  readonly value: ComponentChildren;
  /** Small, after the value: a unit or a change. */
  readonly detail?: ComponentChildren;
  /** Under the value: its year, its perimeter or a comparison. */
  readonly note?: string | null | undefined;
  /** Leads to what is counted, or to its definition and source. It is on the note, or else on the label. */
  readonly href?: string | undefined;
  /** Each year's share of the largest, drawn where there is room; null for a year that is not known. */
  readonly trend?: readonly (number | null)[];
}

interface Props {
  /** Names the list for a screen reader. */
  readonly label: string;
  readonly figures: readonly RowFigure[];
}

/** A few large figures on one card. */
export function FigureRow({ label, figures }: Props): VNode | null {
  if (figures.length === 0) return null;
  return (
    <ul class="key-figures" aria-label={label}>
      {figures.map((figure, rank) => (
        <Figure key={rank} {...figure} />
      ))}
    </ul>
  );
}

function Figure({ label, value, detail, note, href, trend = [] }: RowFigure): VNode {
  return (
    <li>
      <span>{href && !note ? <a href={href}>{label}</a> : label}</span>{' '}
      <span>
        <strong>{value}</strong> {detail}
      </span>{' '}
      <Trend shares={trend} />
      {note && href && (
        <a href={href} aria-label={`${note} (${label})`}>
          {note}
        </a>
      )}
      {note && !href && <small>{note}</small>}
    </li>
  );
}

/** Bars without numbers: the years' values are behind the figure's link. */
function Trend({ shares }: { readonly shares: readonly (number | null)[] }): VNode | null {
  if (shares.length === 0) return null;
  return (
    <svg class="key-trend" viewBox={`0 0 ${shares.length * 10} 30`} aria-hidden="true">
      {shares.map((share, rank) => {
        const height = Math.max(1, Math.round((share ?? 0) * 30));
        return (
          share !== null && <rect key={rank} x={rank * 10} y={30 - height} width={7} height={height} rx={1} />
        );
      })}
    </svg>
  );
}
