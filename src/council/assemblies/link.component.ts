import { scopedPath } from '#kit/context/scope.ts';
import type { Visit } from '#kit/http/visit.ts';

/** The address of a tool in the assembly that this person acts for, which may not be the one on display. */
export function ownHref(visit: Visit, path: string): string {
  return visit.href(ownPath(visit, path));
}

export function ownPath(visit: Visit, path: string): string {
  const { acting } = visit.viewer;
  if (!acting || acting.organisationId === visit.ctx.council?.id) return path;
  return scopedPath('council', { slug: acting.organisationSlug, main: false }, path);
}
