import type { Said } from '#kit/base/i18n.ts';
import { may, type PermissionTable, type Role, type Viewer } from '#kit/context/viewer.ts';

export const handoverPermissions = {
  'files.hand_over': ['administrator', 'programme_office', 'fund_manager'],
} as const satisfies PermissionTable;

export const handoverRoles: readonly Role[] = ['programme_office', 'fund_manager'];

export const colleaguesPath = '/mandats/passation';

export function handoverPath(mandateId: string): string {
  return `/mandats/${mandateId}/passation`;
}

export interface HandoverFile {
  readonly id: string;
  readonly title: Said;
  readonly path: string;
}

interface Position {
  readonly role: Role;
  readonly organisationId: string;
}

export function isColleague({ acting }: Viewer, { role, organisationId }: Position): boolean {
  return acting?.role === role && acting.organisationId === organisationId;
}

/** A colleague in the same role and organisation may, and so may the administrator. */
export function mayHandOver(viewer: Viewer, position: Position): boolean {
  return (
    handoverRoles.includes(position.role) &&
    may(viewer, handoverPermissions, 'files.hand_over') &&
    (viewer.acting?.role === 'administrator' || isColleague(viewer, position))
  );
}
