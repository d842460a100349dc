import type { ComponentChildren, VNode } from 'preact';

const iconPaths = {
  plus: 'M8 3v10M3 8h10',
  close: 'M4 4l8 8M12 4l-8 8',
  up: 'M4 10l4-4 4 4',
  down: 'M4 6l4 4 4-4',
  right: 'M6 4l4 4-4 4',
  more: 'M2.6 8h.8M7.6 8h.8M12.6 8h.8',
  search: 'M11.5 7a4.5 4.5 0 1 1-9 0 4.5 4.5 0 0 1 9 0zM10.5 10.5l3 3',
  group: 'M2.5 3.5h11M5.5 6.5h8M2.5 9.5h11M5.5 12.5h8',
  columns: 'M2.5 3h11v10h-11zM6.2 3v10M9.8 3v10',
  panel: 'M2.5 3h11v10h-11zM9.5 3v10',
} as const;

/** Drawn beside a text, or in a control that has its own name. */
export function Icon({ name }: { name: keyof typeof iconPaths }): VNode {
  return (
    <svg class="icon" data-icon={name} viewBox="0 0 16 16" aria-hidden="true">
      <path d={iconPaths[name]} />
    </svg>
  );
}

interface MenuProps {
  readonly id: string;
  readonly icon: keyof typeof iconPaths;
  /** Only read aloud when the icon is « ⋯ ». */
  readonly label: string;
  /** Something in it is in use. */
  readonly isActive?: boolean;
  readonly children: ComponentChildren;
}

/** A button that unfolds links or a small form. One menu of a page is open at a time. */
export function Menu({ id, icon, label, isActive, children }: MenuProps): VNode {
  return (
    <details id={id} class="menu no-print" name="menu">
      <summary class="tool" data-state={isActive ? 'active' : undefined}>
        <Icon name={icon} />
        <span class={icon === 'more' ? 'visually-hidden' : undefined}>{label}</span>
      </summary>
      <div class="menu-box">{children}</div>
    </details>
  );
}
