import type { ComponentChildren, VNode } from 'preact';
import { Icon, type IconName } from './icons/icon.tsx';

interface MenuProps {
  readonly id: string;
  readonly icon: IconName;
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
