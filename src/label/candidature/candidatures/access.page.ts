import { may, mayWithAny, type Viewer } from '#kit/context/viewer.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { labelPermissions, ownCandidature } from '../../core/permissions.ts';
import { isTeamRole } from './membership.queries.ts';
import { type Candidature, type Eyes, findCandidature, findKnownCandidature } from './queries.ts';

/** What this viewer may know of candidatures that were not filed yet. */
export function eyesOf(viewer: Viewer): Eyes {
  const organisationId = viewer.acting?.organisationId ?? '';
  const ofTeam = may(viewer, labelPermissions, 'candidature.edit', organisationId);
  return {
    organisationId: ofTeam ? organisationId : null,
    teams: viewer.mandates.filter((one) => isTeamRole(one.role)).map((one) => one.organisationId),
    examines: mayWithAny(viewer, officePermissions, 'instruction.read'),
  };
}

/** The candidature at this address for whoever may know of it; « introuvable » for the others, whether it exists or not. */
export async function knownCandidature(visit: Visit): Promise<Candidature> {
  return found(await findKnownCandidature(visit.ctx, eyesOf(visit.viewer), visit.params['slug'] ?? ''));
}

/** The candidature whose file this address opens, for its own team; « introuvable » for anybody else. */
export async function ownDossier(visit: Visit): Promise<Candidature> {
  const slug = visit.params['slug'] ?? '';
  await ownCandidature(visit.ctx, visit.viewer, slug);
  return found(await findCandidature(visit.ctx, slug));
}
