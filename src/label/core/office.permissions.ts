import { present } from '#kit/base/result.ts';
import { may, type PermissionTable, type Viewer } from '#kit/context/viewer.ts';
import { Stop } from '#kit/http/stop.ts';

/** Who examines, judges and decides, for any territory (F1.11, F1.12). Which state allows what is `model/candidature-steps.rules.ts`. */
export const officePermissions = {
  /** Every candidature that was filed: where it stands, what is expected of whom. */
  'instruction.read': ['programme_office', 'deciding_authority'],
  'instruction.keep': ['programme_office'],
  'jury.keep': ['programme_office'],
  /** What was entrusted to this expert, and nothing else. */
  'review.write': ['expert'],
  'decision.take': ['deciding_authority'],
} as const satisfies PermissionTable;

export function mayInstruct(viewer: Viewer): boolean {
  return may(viewer, officePermissions, 'instruction.keep');
}

/** Who keeps the jury: its sessions, its experts, its committee. */
export function mayKeepJury(viewer: Viewer): boolean {
  return may(viewer, officePermissions, 'jury.keep');
}

/** Lets the programme office through. For anybody else there is no jury to see, whether there is one or not. */
export function onlyOffice(viewer: Viewer): void {
  if (!may(viewer, officePermissions, 'jury.keep')) throw new Stop('NOT_FOUND');
}

/** The expert who acts, by their own id: what they see and do begins with it. */
export function onlyExpert(viewer: Viewer): string {
  if (!may(viewer, officePermissions, 'review.write')) throw new Stop('NOT_FOUND');
  return present(viewer.personId, 'a mandate belongs to a person');
}
