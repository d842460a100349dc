import { type ComponentChildren, h, type VNode } from 'preact';

/** A part of the page that links with `data-turbo-frame` load alone. Its own links and forms lead to whole pages. */
export function TurboFrame({ id, children }: { id: string; children?: ComponentChildren }): VNode {
  return h('turbo-frame', { id, target: '_top' }, children) as VNode;
}
