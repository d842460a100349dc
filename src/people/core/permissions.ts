import {
  eachMandate,
  isCompanyRole,
  may,
  type PermissionTable,
  type Role,
  roles,
  type Viewer,
} from '#kit/context/viewer.ts';

/** Who may do what with accounts and mandates. What is not here is refused. */
export const peoplePermissions = {
  'mandates.list': ['administrator', 'council_secretariat', 'programme_office', 'territory_lead'],
  // Of every organisation: the instance's own work.
  'mandate.keep': ['administrator'],
  'organisation.add': ['administrator'],
  'passkeys.manage': ['administrator'],
  // Of one's own organisation only.
  'council_mandate.keep': ['council_secretariat'],
  'editor_mandate.keep': ['territory_lead'],
  'expert_mandate.keep': ['programme_office'],
} as const satisfies PermissionTable;

/** The mandates that an organisation keeps by itself, and the verb it takes. */
const keptAtHome: Partial<Record<Role, keyof typeof peoplePermissions>> = {
  expert: 'expert_mandate.keep',
  council_president: 'council_mandate.keep',
  council_member: 'council_mandate.keep',
  territory_editor: 'editor_mandate.keep',
  territory_writer: 'editor_mandate.keep',
};

/** The role that gives this one in its own organisation; null if only an administrator does. */
export function giverOf(role: Role): Role | null {
  const verb = keptAtHome[role];
  return verb === undefined ? null : peoplePermissions[verb][0];
}

/** May this viewer grant or end a mandate of this role on this organisation? */
export function mayKeepMandate(viewer: Viewer, role: Role, organisationId: string): boolean {
  if (may(viewer, peoplePermissions, 'mandate.keep')) return true;
  const verb = keptAtHome[role];
  return verb !== undefined && may(viewer, peoplePermissions, verb, organisationId);
}

/** The roles this viewer may entrust. */
export function keptRoles(viewer: Viewer): Role[] {
  const organisationId = viewer.acting?.organisationId ?? '';
  return roles.filter((role) => !isCompanyRole(role) && mayKeepMandate(viewer, role, organisationId));
}

/** The one organisation whose mandates this viewer keeps; null for the one who keeps them all. */
export function keptOrganisation(viewer: Viewer): string | null {
  if (may(viewer, peoplePermissions, 'mandate.keep')) return null;
  return viewer.acting?.organisationId ?? '';
}

/** Who edits what is published about organisations. */
export const directoryPermissions = {
  'function.edit': ['administrator', 'programme_office'],
  'letterhead.edit': [
    'administrator',
    'council_secretariat',
    'deciding_authority',
    'fund_manager',
    'operator',
    'programme_office',
    'territory_lead',
  ],
  'organisation.rename': ['administrator', 'council_secretariat', 'territory_lead'],
} as const satisfies PermissionTable;

/** An administrator renames any organisation, the others their own. */
export function mayRename(viewer: Viewer, organisationId: string): boolean {
  return (
    may(viewer, peoplePermissions, 'organisation.add') ||
    may(viewer, directoryPermissions, 'organisation.rename', organisationId)
  );
}

/** Whether any of this person's mandates lists the mandates of this organisation. */
export function listsMandatesOf(viewer: Viewer, organisationId: string): boolean {
  return eachMandate(viewer).some(
    (one) =>
      may(one, peoplePermissions, 'mandates.list') &&
      (keptOrganisation(one) ?? organisationId) === organisationId,
  );
}
