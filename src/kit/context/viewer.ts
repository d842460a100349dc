import type { Said } from '../base/i18n.ts';

/** The roles a mandate can give, on one organisation and between two dates. Nothing else gives a right. */
export const roles = [
  'territory_lead',
  'territory_editor',
  'council_secretariat',
  'council_president',
  'council_member',
  'programme_office',
  'expert',
  'deciding_authority',
  'operator',
  'fund_manager',
  'auditor',
  'beneficiary',
  'administrator',
  'company_manager',
  'company_member',
  'territory_writer',
] as const;
export type Role = (typeof roles)[number];

/** Held in a company of a territory's directory. Its own pages give them, not the list of mandates. */
export const companyRoles = ['company_manager', 'company_member'] as const;
export type CompanyRole = (typeof companyRoles)[number];

export function isCompanyRole(role: Role): role is CompanyRole {
  return companyRoles.some((one) => one === role);
}

export interface Mandate {
  readonly id: string;
  readonly role: Role;
  readonly organisationId: string;
  readonly organisationSlug: string;
  readonly organisationName: string;
}

/** Who looks at a page: nobody known, or a person acting under one of the mandates in force today. */
export interface Viewer {
  readonly personId: string | null;
  readonly name: string | null;
  /** The mandate this person acts under; every right comes from it alone. */
  readonly acting: Mandate | null;
  /** The other mandates in force, to switch to. */
  readonly mandates: readonly Mandate[];
}

export const nobody: Viewer = { personId: null, name: null, acting: null, mandates: [] };

/** A module's table of permissions: verb → the roles that may. What is not in the table is refused. */
export type PermissionTable = Readonly<Record<string, readonly Role[]>>;

/**
 * May this viewer do `verb`? Only under the mandate they act with, and, when the thing belongs to an organisation,
 * only for that organisation. An administrator runs the instance: no right over a file, a vote or a label follows.
 */
export function may<T extends PermissionTable>(
  viewer: Viewer,
  table: T,
  verb: keyof T & string,
  organisationId?: string,
): boolean {
  const mandate = viewer.acting;
  if (!mandate) return false;
  if (!table[verb]?.includes(mandate.role)) return false;
  return organisationId === undefined || mandate.organisationId === organisationId;
}

/** The same person under each of their mandates, the current one first. */
export function eachMandate(viewer: Viewer): Viewer[] {
  const others = viewer.mandates.filter((one) => one.id !== viewer.acting?.id);
  return [...(viewer.acting ? [viewer] : []), ...others.map((acting) => ({ ...viewer, acting }))];
}

/** Whether any of this person's mandates allows `verb`. For showing a link or a button; an action checks `may`. */
export function mayWithAny<T extends PermissionTable>(
  viewer: Viewer,
  table: T,
  verb: keyof T & string,
  organisationId?: string,
): boolean {
  return eachMandate(viewer).some((one) => may(one, table, verb, organisationId));
}

/** What each role is called by the people who hold it. */
export const roleNames: Readonly<Record<Role, Said>> = {
  territory_lead: { fr: 'responsable de l’équipe', en: 'territory team lead' },
  territory_editor: { fr: 'membre de l’équipe', en: 'territory team member' },
  territory_writer: { fr: 'rédacteur du dossier', en: 'application writer' },
  council_secretariat: { fr: 'secrétariat de l’assemblée', en: 'council clerk' },
  council_president: { fr: 'président de l’assemblée', en: 'council president' },
  council_member: { fr: 'membre de l’assemblée', en: 'council member' },
  programme_office: { fr: 'Direction du programme', en: 'programme office' },
  expert: { fr: 'expert', en: 'expert' },
  deciding_authority: { fr: 'autorité qui décide', en: 'deciding authority' },
  operator: { fr: 'opérateur', en: 'operator' },
  fund_manager: { fr: 'gestionnaire de fonds', en: 'fund manager' },
  auditor: { fr: 'auditeur', en: 'auditor' },
  beneficiary: { fr: 'porteur de projet', en: 'applicant' },
  administrator: { fr: 'administrateur du site', en: 'site administrator' },
  company_manager: { fr: 'responsable de l’entreprise', en: 'company manager' },
  company_member: { fr: 'membre de l’entreprise', en: 'company member' },
};
