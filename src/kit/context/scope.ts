import type { Mandate, Role } from './viewer.ts';

export type ScopeKind = 'territory' | 'council';

/** The organisation whose pages are being read. The main one of each kind is served without an address prefix. */
export interface Scope {
  readonly id: string;
  readonly slug: string;
  readonly main: boolean;
}

const prefixes: Readonly<Record<ScopeKind, string>> = { territory: 'territoires', council: 'assemblees' };

const scopeRoles: Readonly<Partial<Record<Role, ScopeKind>>> = {
  territory_lead: 'territory',
  territory_editor: 'territory',
  council_secretariat: 'council',
  council_president: 'council',
  council_member: 'council',
};

const territoryPaths =
  /^\/(?:$|[?#]|(?:territoire|mon-entreprise|acteurs|relations|vues|integrer(?!\/missions\/)|donnees\/registre|champions|places|appels(?!\/)|nouvel-appel|chiffres|sources|actualites|pages|agenda|rapports-annuels|recherche|apercu|\.well-known\/totem|api\/reconciliation\/acteurs)\b)/;
// A sitting and a deliberation have one address in the whole instance, whichever assembly they belong to.
const councilPaths = /^\/conseil\b(?!\/deliberations\/|\/seances\/(?!nouvelle(?:$|[?#])))/;

/** Whether each territory, or each council, has its own page at this path. */
export function scopeKindOf(path: string): ScopeKind | null {
  if (territoryPaths.test(path)) return 'territory';
  return councilPaths.test(path) ? 'council' : null;
}

export function scopeKindOfMandate(mandate: Mandate): ScopeKind | null {
  return scopeRoles[mandate.role] ?? null;
}

/** The address of this territory's or council's page. A path that is the same for all is returned as it is. */
export function scopedPath(
  kind: ScopeKind,
  scope: Pick<Scope, 'slug' | 'main'> | null | undefined,
  path: string,
): string {
  if (!scope || scope.main || scopeKindOf(path) !== kind) return path;
  return `/${prefixes[kind]}/${scope.slug}${path.replace(/^\/(?=$|[?#])/, '')}`;
}

/** Splits `/territoires/armor/acteurs` into its slug and `/acteurs`. The slug is null when there is no prefix. */
export function splitScope(address: string): { readonly slug: string | null; readonly path: string } {
  const [, prefix, slug, rest] = /^\/(territoires|assemblees)\/([a-z0-9-]+)(\/.+)?$/.exec(address) ?? [];
  const path = rest ?? '/';
  const kind = slug === undefined ? null : scopeKindOf(path);
  return slug && kind && prefixes[kind] === prefix ? { slug, path } : { slug: null, path: address };
}

/** For a person who works for several territories, or several councils, links name the main one too. */
export function linkScope(kind: ScopeKind, scope: Scope, mandates: readonly Mandate[]): Scope {
  const ids = mandates.filter((one) => scopeKindOfMandate(one) === kind).map((one) => one.organisationId);
  return ids.includes(scope.id) && ids.some((id) => id !== scope.id) ? { ...scope, main: false } : scope;
}
