import type { VNode } from 'preact';

/** Stands in for a page's list while it has nothing. */
export function Empty({ title, hint }: { title: string; hint: string }): VNode {
  return (
    <div class="empty">
      <h2>{title}</h2>
      <p>{hint}</p>
    </div>
  );
}
