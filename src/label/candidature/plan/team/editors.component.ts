import { may, type Viewer } from '#kit/context/viewer.ts';
import { mayFollowUp, supportPermissions } from '../../../core/permissions.ts';
import type { CandidatureState } from '../../../model/candidature-states.rules.ts';
import { labelStates } from '../../../model/label-on.rules.ts';

interface Dossier {
  readonly organisationId: string;
  readonly state: CandidatureState;
  readonly isExternal: boolean;
}

export function isOfTeam(viewer: Viewer, { organisationId }: Dossier): boolean {
  return may(viewer, supportPermissions, 'commitment.manage', organisationId);
}

/** The team does from the draft on, and the office during the label. */
export function mayEditTeam(viewer: Viewer, candidature: Dossier): boolean {
  const { organisationId, state, isExternal } = candidature;
  if (state === 'abandoned') return false;
  if (isOfTeam(viewer, candidature)) return true;
  return !isExternal && labelStates.includes(state) && mayFollowUp(viewer, organisationId);
}
