import type { ComponentChildren, VNode } from 'preact';

interface Props {
  /** A text when the content has its own headings, or else the heading. */
  readonly title: ComponentChildren;
  readonly open?: boolean;
  /** In the page's own type size: a line of a list, or a step of a work page. */
  readonly compact?: boolean;
  readonly children: ComponentChildren;
}

/** The part of a page that few readers need. It opens for a link to an anchor inside it, and in print. */
export function Fold({ title, open = false, compact = false, children }: Props): VNode {
  return (
    <details class="fold" data-compact={compact ? '' : undefined} open={open}>
      <summary>{title}</summary>
      <div class="stack">{children}</div>
    </details>
  );
}
