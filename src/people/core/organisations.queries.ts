import { type RawBuilder, sql } from 'kysely';
import { cached } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope, ScopeKind } from '#kit/context/scope.ts';
import type { OrganisationKind } from './roles.rules.ts';
import type { PeopleTables } from './tables.ts';

export interface Organisation {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly kind: OrganisationKind;
}

/** The organisation at this address, or null. */
export async function findOrganisation(ctx: Pick<Ctx, 'db'>, slug: string): Promise<Organisation | null> {
  const row = await ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.organisation')
    .select(['id', 'slug', 'name', 'kind'])
    .where('slug', '=', slug)
    .executeTakeFirst();
  return row ?? null;
}

/** Every organisation, by name, but the directory's companies, which the register lists. */
export async function listOrganisations(ctx: Pick<Ctx, 'db'>): Promise<Organisation[]> {
  return ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.organisation')
    .select(['id', 'slug', 'name', 'kind'])
    .where('kind', '<>', 'company')
    .orderBy('name')
    .execute();
}

type Reader = Pick<Ctx, 'db'>;

/** The territory or council that addresses without a prefix serve; null while there is none. */
export function mainOrganisation(ctx: Reader, kind: ScopeKind): Promise<Scope | null> {
  return scopeWhere(ctx, kind, sql`m.kind is not null`);
}

export async function findScope(
  ctx: Reader & Pick<Ctx, 'pageRead'>,
  kind: ScopeKind,
  organisationId: string,
): Promise<Scope | null> {
  // Only a page has already read the journal's position, which a cached read needs.
  const known = ctx.pageRead && (await keptScope(ctx, kind, organisationId));
  return known ?? readScope(ctx, kind, organisationId);
}

function readScope(ctx: Reader, kind: ScopeKind, organisationId: string): Promise<Scope | null> {
  return scopeWhere(ctx, kind, sql`o.id = ${organisationId}`);
}

/** A scope never changes. One that was not found may have been created since. */
const keptScope = cached({ dependsOn: ['people/organisation'], limit: 256, load: readScope });

export function findScopeBySlug(ctx: Reader, kind: ScopeKind, slug: string): Promise<Scope | null> {
  return scopeWhere(ctx, kind, sql`o.slug = ${slug}`);
}

async function scopeWhere(
  ctx: Reader,
  kind: ScopeKind,
  condition: RawBuilder<boolean>,
): Promise<Scope | null> {
  const row = await ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.organisation as o')
    .leftJoin('people.main_organisation as m', 'm.organisation_id', 'o.id')
    .select(['o.id', 'o.slug', sql<boolean>`m.kind is not null`.as('main')])
    // A committee of experts sits like a council.
    .where('o.kind', 'in', kind === 'council' ? ['council', 'jury'] : [kind])
    .where(condition)
    .executeTakeFirst();
  return row ?? null;
}
