import type { VNode } from 'preact';

/** Leads from the top of a page to the reader's form, which follows a text of any length. */
export function SectionButton({ to, label }: { readonly to: string; readonly label: string }): VNode {
  return (
    <p class="no-print">
      <a class="button" data-kind="secondary" href={`#${to}`}>
        {label}
      </a>
    </p>
  );
}
