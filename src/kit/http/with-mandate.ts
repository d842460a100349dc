import { eachMandate, type Viewer } from '../context/viewer.ts';
import type { Visit } from './visit.ts';

/** The same request under the first mandate that fits, which the journal then records. Unchanged when none fits. */
export function withMandate(visit: Visit, fits: (viewer: Viewer) => boolean): Visit {
  const viewer = eachMandate(visit.viewer).find(fits);
  return viewer && viewer !== visit.viewer ? withViewer(visit, viewer) : visit;
}

export function withViewer(visit: Visit, viewer: Viewer): Visit {
  const { author } = visit.ctx;
  if (author.kind !== 'person') return visit;
  return {
    ...visit,
    viewer,
    ctx: { ...visit.ctx, requester: viewer, author: { ...author, mandateId: viewer.acting?.id ?? null } },
  };
}
