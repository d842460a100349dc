import type { VNode } from 'preact';

interface Props {
  /** Says the two numbers in words, and names the bar. */
  readonly text: string;
  readonly done: number;
  readonly total: number;
}

/** How many reviews are given. A page has one at most. */
export function ReviewProgress({ text, done, total }: Props): VNode {
  return (
    <div class="progress">
      <p class="progress-text" id="jury-progress">
        {text}
      </p>
      <progress max={total} value={done} aria-labelledby="jury-progress" />
    </div>
  );
}
