import type { VNode } from 'preact';
import type { ScoreScale } from '../reviews/scale.rules.ts';

interface Props {
  readonly label: string;
  readonly scale: ScoreScale;
  /** The lowest score, the mean and the highest. */
  readonly points: readonly [number, number, number];
  readonly width?: number;
}

/** A mean as a dot on its scale, within the range of the scores given. */
export function ScoreRange({ label, scale: { min, max }, points, width = 82 }: Props): VNode {
  const [low = 0, mean = 0, high = 0] = points.map((score) =>
    Math.round(6 + ((width - 12) * (score - min)) / (max - min)),
  );
  return (
    <svg class="parts" width={width} height="12" role="img">
      <title>{label}</title>
      <rect data-tone="rest" x="4" y="4" width={width - 8} height="4" rx="2" />
      <rect data-tone="light" x={low - 4} y="2" width={high - low + 8} height="8" rx="4" />
      <circle data-tone="dark" cx={mean} cy="6" r="6" />
    </svg>
  );
}
