import type { ComponentChildren, VNode } from 'preact';

export interface NoticeProps {
  readonly kind: 'info' | 'success' | 'warning' | 'error';
  readonly title?: string | undefined;
  /** One paragraph. Anything longer goes in the children. */
  readonly text?: ComponentChildren;
  /** How a screen reader announces it. By default a success is a status, an error an alert, and the others are not announced. */
  readonly role?: 'status' | 'alert' | undefined;
  readonly children?: ComponentChildren;
}

const defaultRoles = { info: undefined, success: 'status', warning: undefined, error: 'alert' } as const;

/** A message in a coloured box. */
export function Notice({ kind, title, text, role, children }: NoticeProps): VNode {
  return (
    <div class="notice" data-kind={kind} role={role ?? defaultRoles[kind]}>
      {title && <p class="notice-title">{title}</p>}
      {text && <p>{text}</p>}
      {children}
    </div>
  );
}
