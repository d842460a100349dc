import { may, type PermissionTable, type Viewer } from '#kit/context/viewer.ts';

const writers = [
  'territory_lead',
  'territory_editor',
  'programme_office',
  'council_secretariat',
  'administrator',
] as const;

/** The roles that may; `mayEditSite` says on which site. */
export const sitePermissions = {
  'post.write': writers,
  'labels.announce': ['programme_office'],
  'page.edit': writers,
  'views.keep': ['territory_lead', 'territory_editor'],
  'identity.edit': ['territory_lead', 'administrator'],
  'instance_page.edit': ['programme_office', 'administrator'],
  'settings.edit': ['administrator'],
} as const satisfies PermissionTable;
export type SiteVerb = keyof typeof sitePermissions;

export const pageVerbs = {
  home: 'page.edit',
  territory: 'page.edit',
  added: 'post.write',
  programme: 'instance_page.edit',
  legal: 'settings.edit',
  privacy: 'settings.edit',
} as const satisfies Record<string, SiteVerb>;

interface Instance {
  readonly root: { readonly id: string } | undefined;
  /** The council that the instance runs, if any. */
  readonly councilId: string | undefined;
}

/**
 * A territory's site is its team's; the administrator may also arrange the one served at `/`, but not post in its name.
 * The instance's own site (no territory) is kept by the administrator, the programme office and its council's secretariat.
 * The office announces its labels on the site at `/`, whoever keeps it.
 */
export function mayEditSite(
  viewer: Viewer,
  verb: SiteVerb,
  instance: Instance,
  territory: { readonly id: string } | undefined,
): boolean {
  if (!viewer.acting || !may(viewer, sitePermissions, verb)) return false;
  const { role, organisationId } = viewer.acting;
  if (verb === 'labels.announce') return !territory || territory.id === instance.root?.id;
  if (!territory)
    return role === 'administrator' || role === 'programme_office' || organisationId === instance.councilId;
  if (role === 'administrator') return verb !== 'post.write' && territory.id === instance.root?.id;
  return organisationId === territory.id;
}

/** An announcement of labels is the programme office's alone: the team that keeps the site may be an applicant. */
export function postVerb(labelCall: string | null | undefined): SiteVerb {
  return labelCall ? 'labels.announce' : 'post.write';
}
