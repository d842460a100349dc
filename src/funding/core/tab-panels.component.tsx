import type { ComponentChildren, VNode } from 'preact';

interface Props {
  readonly current: string;
  readonly panels: Readonly<Record<string, ComponentChildren>>;
}

/** Every panel is in the markup, so that printing gives the whole record and links to its anchors work. */
export function TabPanels({ current, panels }: Props): VNode {
  return (
    <div>
      {Object.entries(panels).map(([tab, panel]) => (
        <div key={tab} class="tab-panel page-main" data-current={tab === current ? '' : undefined}>
          {panel}
        </div>
      ))}
    </div>
  );
}
