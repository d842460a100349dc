import type { VNode } from 'preact';

/** Marks what only the team sees, in a cell of the plain table. */
export function Padlock({ label }: { label: string }): VNode {
  return <span class="padlock" role="img" aria-label={label} title={label} />;
}
