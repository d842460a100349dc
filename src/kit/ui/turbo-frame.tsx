import { type ComponentChildren, h, type VNode } from 'preact';

type FrameProps = { id: string; src?: string | undefined; children?: ComponentChildren };

/** A part of the page that is loaded alone, from `src` or by links with `data-turbo-frame`. Its own links and forms lead to whole pages. */
export function TurboFrame({ id, src, children }: FrameProps): VNode {
  return h('turbo-frame', { id, src, target: '_top' }, children) as VNode;
}
