import { type RawBuilder, sql } from 'kysely';
import { isCompanyRole, type Viewer } from '#kit/context/viewer.ts';
import { formerNamesOf } from '#register/actors/actors/former-names.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { ListedCompany } from './company.rules.ts';

/** The listed organisations `a` that meet the condition, by name, in every territory. */
export async function companiesWhere(
  { db }: Reader,
  condition: RawBuilder<unknown>,
): Promise<ListedCompany[]> {
  const { rows } = await sql<ListedCompany>`
    select a.id, a.slug, a.name, a.kind, a.active_until is null as "isActive", a.active_until as "activeUntil",
      a.visibility = 'team' as "isTeamOnly",
      array[a.id::text] || merged.ids as ids, array[a.slug] || merged.slugs as slugs,
      array[a.name] || a.other_names || ${formerNamesOf('a.id')} || merged.names as names,
      array_remove(array[a.siren] || merged.sirens, null) as sirens,
      jsonb_build_object('id', t.id, 'slug', t.slug, 'name', t.name, 'main', t.id = register.main_territory()) as territory
    from register.actor as a join people.organisation as t on t.id = a.territory_id, lateral (
      select array_agg(id::text) filter (where register.holder(id) = a.id) as ids,
        array_agg(slug) as slugs, array_agg(name) as names,
        array_agg(siren) filter (where register.holder(id) = a.id) as sirens
      from register.actor where survivor_id = a.id) as merged
    where ${condition} and a.state = 'listed' order by a.sort_name, a.id`.execute(db);
  return rows;
}

/** The territory's company with this slug. Checks no right. */
export async function findCompany(ctx: Reader, slug: string): Promise<ListedCompany | null> {
  return (await companiesWhere(ctx, sql`a.slug = ${slug} and ${owned(ctx, 'a')}`))[0] ?? null;
}

/** The companies that these profiles stand for today. Checks no right. */
export async function companiesById(ctx: Reader, ids: readonly string[]): Promise<ListedCompany[]> {
  if (ids.length === 0) return [];
  return companiesWhere(
    ctx,
    sql`a.id = any(array(select coalesce(survivor_id, id) from register.actor where id = any(${ids}::uuid[])))`,
  );
}

/** The companies in which this person has a role today. A role in a company that was merged into its buyer does not open the buyer. */
export async function companiesOf(ctx: Reader, { mandates }: Viewer): Promise<ListedCompany[]> {
  const ids = mandates.filter((one) => isCompanyRole(one.role)).map((one) => one.organisationId);
  return (await companiesById(ctx, ids)).filter((company) => ids.some((id) => company.ids.includes(id)));
}

/** The ids of a company's confirmed applicant organisations, oldest first, whoever may read their applications. */
export async function applicantsOf({ db }: Reader, { ids }: Pick<ListedCompany, 'ids'>): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`select organisation_id as id from register.applicant_link
    where actor_id = any(${ids}::uuid[]) and state = 'confirmed' order by organisation_id`.execute(db);
  return rows.map((row) => row.id);
}

/** By applicant organisation, the company that it is confirmed to be. */
export async function companiesOfApplicants(
  ctx: Reader,
  organisationIds: readonly string[],
): Promise<Map<string, ListedCompany>> {
  const { rows } = await sql<{ id: string; actorId: string }>`
    select organisation_id as id, register.survivor(actor_id) as "actorId" from register.applicant_link
    where organisation_id = any(${organisationIds}::uuid[]) and state = 'confirmed'`.execute(ctx.db);
  const companies = await companiesById(
    ctx,
    rows.map((row) => row.actorId),
  );
  const byId = new Map(companies.map((one) => [one.id, one]));
  return new Map(
    rows.flatMap(({ id, actorId }) => {
      const company = byId.get(actorId);
      return company ? [[id, company] as const] : [];
    }),
  );
}
