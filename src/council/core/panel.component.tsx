import type { ComponentChildren, VNode } from 'preact';

interface PanelProps {
  /** The heading's id, for links to the panel. */
  readonly id: string;
  readonly title: string;
  readonly children: ComponentChildren;
}

/** A boxed section of a page, named by its heading. */
export function Panel({ id, title, children }: PanelProps): VNode {
  return (
    <section class="panel stack" aria-labelledby={id}>
      <h2 class="panel-title" id={id}>
        {title}
      </h2>
      {children}
    </section>
  );
}
