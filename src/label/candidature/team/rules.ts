import type { Role } from '#kit/context/viewer.ts';

/** How long a reading link may stay open, in days. */
export const readingDays = [7, 14, 30] as const;

/** The roles that a lead gives from the dossier, the narrower first. */
export const invitedRoles = ['territory_writer', 'territory_editor'] as const;
type InvitedRole = (typeof invitedRoles)[number];

export function isInvitedRole(role: Role): role is InvitedRole {
  return invitedRoles.some((one) => one === role);
}

export interface EditorInvited {
  readonly role: InvitedRole;
  readonly name: string;
  readonly email: string;
}

export interface ReaderInvited {
  readonly reader: string;
  readonly readerEmail: string;
  readonly days: number;
}

/** Where a reading link stands, from records only. Closed wins: the team shut it. */
export type ReadingState = 'waiting' | 'opened' | 'expired' | 'closed';
