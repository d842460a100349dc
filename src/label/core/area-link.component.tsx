import type { ComponentChildren, VNode } from 'preact';
import { isOffered } from '#kit/context/areas.ts';
import type { Visit } from '#kit/http/visit.ts';

interface Props {
  readonly visit: Visit;
  readonly path: string;
  readonly children: ComponentChildren;
}

/** A link, or its text alone while the area that it leads to is off. */
export function AreaLink({ visit, path, children }: Props): VNode {
  return isOffered(visit.ctx, { path }) ? <a href={visit.href(path)}>{children}</a> : <span>{children}</span>;
}
